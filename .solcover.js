/* global module */
module.exports = {
  configureYulOptimizer: true,
  // The formatter puts each statement on a line of its own, so these counters would repeat those of the lines.
  measureStatementCoverage: false,
  // Instrumented code needs more gas than any chain gives: what is about gas runs without it. It is slow as well.
  mocha: { grep: "\\[gas\\]", invert: true },
};
