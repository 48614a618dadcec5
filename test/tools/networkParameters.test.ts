import { readFileSync } from "node:fs";
import { expect } from "chai";
import { parse } from "yaml";
import { networkParametersPage } from "../../tools/reference/networkParameters";

describe("The page of network parameters", () => {
  it("has a row and a description for every parameter of the mainnet's file", () => {
    const page = networkParametersPage(".");
    const keys = Object.keys(parse(readFileSync("deploy/networks/bsc.yaml", "utf8")));
    expect(keys).to.include("MULTISIG");
    for (const key of keys) {
      expect(page).to.contain(`| \`${key}\` |`);
      expect(page).to.match(new RegExp(`^\\*\\*\`${key}\`\\.\\*\\* \\S`, "m"));
    }
  });

  it("shows each network's value with all its digits, and marks an empty one", () => {
    expect(networkParametersPage("."))
      .to.contain("| `CELLULAR_PRICE` | `1000000000000000000` | `1000000000000000` |")
      .and.contain("| `GENESIS_OPERATORS` | Not set | Not set |");
  });
});
