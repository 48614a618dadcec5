import { join } from "node:path";
import { stripVTControlCharacters } from "node:util";
import { expect } from "chai";
import { hardhat } from "../../../support/processes/commandLine";

/** Returns the rows of the table's methods as `Contract.method`, and the names of its deployments. */
function parseGasTable(output: string): { readonly methods: string[]; readonly deployments: string[] } {
  const rows = stripVTControlCharacters(output)
    .split("\n")
    .filter((line) => line.startsWith("|"));
  const labels = rows.map((row) => row.slice(1).split("·")[0]?.trimEnd() ?? "");
  const deploymentsAt = labels.indexOf("  Deployments");
  let contract = "";
  const methods = labels.slice(0, deploymentsAt).flatMap((label) => {
    if (/^ {3,}\w+$/.test(label)) return [`${contract}.${label.trim()}`];
    contract = label.trim();
    return [];
  });
  return { methods, deployments: labels.slice(deploymentsAt + 1).map((label) => label.trim()) };
}

describe("REPORT_GAS=true npx hardhat test", () => {
  it("attributes each call and each deployment to the right contract, and uses BSC's gas limit", async () => {
    const sample = join(__dirname, "samples/knownCalls.ts");
    const { code, output } = await hardhat(["test", "--no-compile", sample], { REPORT_GAS: "true" });
    expect(code, output).to.equal(0);
    const { methods, deployments } = parseGasTable(output);
    expect(
      methods.filter((method) => /\.(approve|delegate|poke|transfer)$/.test(method)),
      output,
    ).to.have.members([
      "Vault.approve",
      "COSToken.approve",
      "COSStaking.delegate",
      "COSStaking.poke",
      "NodeStaking.poke",
      "HostileERC20Mock.approve",
      "HookedERC20Mock.approve",
    ]);
    expect(deployments, output).to.include.members(["VestingFactory", "HookedERC20Mock"]).and.not.include("Vesting");
    const [, gas = "", percent] =
      /VestingFactory .*?([\d,]{7,}) +· +([\d.]+) %/.exec(stripVTControlCharacters(output)) ?? [];
    expect(Number(percent), output).to.be.closeTo((100 * Number(gas.replaceAll(",", ""))) / 16_777_216, 0.05);
  });
});
