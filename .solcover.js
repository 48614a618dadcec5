/* global module, process, require */
// `npm run coverage` starts several of these: each has folders of its own, and tells what it has run.
const folder = process.env.COVERAGE_FOLDER;

module.exports = {
  skipFiles: ["mocks/", "access/"],
  configureYulOptimizer: true,
  ...(folder && { istanbulFolder: folder, istanbulReporter: ["json"] }),
  mocha: {
    // Instrumented code needs more gas than any chain gives: what is about gas runs without it. It is slow as well.
    grep: "\\[gas\\]",
    invert: true,
    timeout: 600_000,
    // eslint-disable-next-line @typescript-eslint/no-require-imports -- this file is not TypeScript
    ...(folder && { reporter: require("./tools/coverage/reporter").FileReporter }),
  },
};
