// Loading this file ends the process if Node.js is older than `engines` in package.json allows. Every program loads it
// before any other module, so it uses only syntax that old versions can parse.
const minimum = require("../../package.json").engines.node.replace(">=", "");
const found = process.versions.node;

/** @param {string} version */
const rank = (version) => {
  const [major, minor, patch = "0"] = version.split(".");
  return Number(major) * 1e6 + Number(minor) * 1e3 + parseInt(patch);
};

if (rank(found) < rank(minimum)) {
  console.error(`Install Node.js ${minimum} or later, because COS GameNet does not run on Node.js ${found}.`);
  process.exit(1);
}
