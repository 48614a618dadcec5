import { expect } from "chai";
import { id } from "ethers";
import { ROLLUP_VAULT } from "../../../protocol/abi/rollupVault";
import { subjectsOf } from "../../../services/indexer/chains/contracts";
import { decodeAnyLog } from "../../../services/indexer/chains/decodeLog";

describe("Indexer: RollupVault events", () => {
  const subjects = (name: string, values: readonly unknown[]): readonly string[] =>
    subjectsOf("RollupVault", decodeAnyLog(ROLLUP_VAULT, ROLLUP_VAULT.dynamic.encodeEventLog(name, values))!);

  it("indexes ExitFilled by withdrawal, payer and receiver, GameClosed by game, and ItemListed by item", () => {
    const exit = id("exit");
    const payer = `0x${"11".repeat(20)}`;
    const receiver = `0x${"22".repeat(20)}`;
    expect(subjects("ExitFilled", [exit, payer, receiver, 5])).to.deep.equal([payer, receiver, `exit:${exit}`]);
    expect(subjects("GameClosed", [1, 4, 9])).to.deep.equal(["game:4"]);
    expect(subjects("ItemListed", [1, 7, 0, 5, 2])).to.deep.equal(["item:7"]);
  });
});
