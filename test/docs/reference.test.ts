import { mkdirSync, readFileSync, readdirSync, symlinkSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { expect } from "chai";
import { id } from "ethers";
import { withAuditPages } from "../../tools/reference/auditPages";
import { referenceOf } from "../../tools/reference/pages";
import { temporaryFolder } from "../support/temporaryFolder";

const REPOSITORY = resolve(__dirname, "../..");
const FOLDER = join(REPOSITORY, "docs/reference");

/** Writes the reference of a repository with these contracts in one module, and this threat model. */
function referenceTo(sources: Readonly<Record<string, string>>, threatModel = "") {
  const root = temporaryFolder("reference-");
  mkdirSync(join(root, "contracts/module"), { recursive: true });
  symlinkSync(join(REPOSITORY, "node_modules"), join(root, "node_modules"), "junction");
  for (const [name, text] of Object.entries(sources)) {
    writeFileSync(
      join(root, `contracts/module/${name}.sol`),
      `// SPDX-License-Identifier: MIT\npragma solidity 0.8.30;\n${text}`,
    );
  }
  return referenceOf(root, threatModel);
}

const PURSE = `
struct Coin {
    uint128 amount;
}
/// @title What holds coins
interface IPurse {
    /// @dev \`amount\` in wei.
    event Paid(address indexed to, uint256 amount);
    /// @dev More than there is.
    error TooMuch(uint256 amount, uint256 held);
    error NotOwner(address caller);
    /// @notice Pays \`to\`. Owner only.
    /// @param coin How much of it.
    function pay(address to, Coin calldata coin) external;
    function held() external view returns (uint256);
}
abstract contract Owned is IPurse {
    modifier onlyOwner() virtual {
        if (msg.sender != address(1)) revert NotOwner(msg.sender);
        _;
    }
    function _take(uint256 amount) internal virtual {
        revert TooMuch(amount, 0);
    }
}
contract Purse is Owned {
    /// @inheritdoc IPurse
    uint256 public held;
    /// @inheritdoc IPurse
    function pay(address to, Coin calldata coin) external onlyOwner {
        _take(coin.amount);
        emit Paid(to, coin.amount);
    }
    function _take(uint256 amount) internal override {
        held -= amount;
    }
}`;

describe("The reference in docs/reference", () => {
  it("is what the sources say: `npm run docs` writes it", () => {
    const { pages, unexplained } = referenceOf(REPOSITORY, withAuditPages(REPOSITORY, "THREAT_MODEL.md"));
    const stale = [...pages].filter(([name, text]) => readFileSync(join(FOLDER, name), "utf8") !== text);
    expect(stale.map(([name]) => name)).to.deep.equal([]);
    expect(readdirSync(FOLDER).sort()).to.deep.equal([...pages.keys()].sort());
    expect(unexplained).to.deep.equal([]);
  });

  it("finds a function that no comment explains, and one that a base explains", () => {
    const { unexplained } = referenceTo({ Purse: PURSE });
    expect(unexplained).to.deep.equal([{ contract: "Purse", declaredIn: "IPurse", signature: "held()" }]);
  });

  it("finds a second tag that a comment hides in a line, which the compiler takes for text", () => {
    const hidden =
      "interface IBox {\n    /// @param a One. @param b Two.\n    function put(uint256 a, uint256 b) external;\n}";
    const { unexplained } = referenceTo({ IBox: hidden });
    expect(unexplained).to.deep.equal([{ contract: "IBox", declaredIn: "IBox", signature: "put(uint256,uint256)" }]);
  });

  it("says how a function is called, by whom, and which errors its modifiers and last overrides end it with", () => {
    const table = "### Purse\n\n| function | caller | effect |\n| --- | --- | --- |\n| `pay` | the owner | pays |\n";
    const page = referenceTo({ Purse: PURSE }, table).pages.get("module.md") ?? "";
    expect(page).to.include(
      [
        "`pay(address to, Coin coin)`",
        "",
        `Selector \`${id("pay(address,(uint128))").slice(0, 10)}\`, declared by \`IPurse\`.`,
        "",
        "Pays `to`. Owner only.",
        "",
        "Caller: the owner. Effect: pays.",
        "",
        "| parameter | type | meaning |",
        "| --- | --- | --- |",
        "| `coin` | `Coin` | How much of it. |",
        "",
        "Reverts with `NotOwner`.",
      ].join("\n"),
    );
    expect(page).to.include(
      `| \`Paid(address indexed to, uint256 amount)\` | \`${id("Paid(address,uint256)")}\` | \`amount\` in wei. |`,
    );
    expect(page).to.include("### Coin");
  });
});
