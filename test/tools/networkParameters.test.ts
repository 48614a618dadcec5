import { expect } from "chai";
import { NETWORK_KEYS } from "../../deploy/networkFile";
import { networkParametersPage } from "../../tools/reference/networkParameters";

describe("The page of network parameters", () => {
  it("has a row and a description for every parameter", () => {
    const page = networkParametersPage(".");
    for (const key of NETWORK_KEYS) {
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
