import { mkdirSync, symlinkSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { expect } from "chai";
import { id } from "ethers";
import type { RoleDefinition } from "../../deploy/roles/roles";
import { buildOf } from "../../tools/reference/contracts/build";
import { contractReference } from "../../tools/reference/contracts/pages";
import { temporaryFolder } from "../support/temporaryFolder";

const REPOSITORY = resolve(__dirname, "../..");

/** Generates the reference of a repository that has these contracts in the module `crosschain`. */
function referenceTo(sources: Readonly<Record<string, string>>, roles: readonly RoleDefinition[] = []) {
  const root = temporaryFolder("reference-");
  mkdirSync(join(root, "contracts/crosschain"), { recursive: true });
  symlinkSync(join(REPOSITORY, "node_modules"), join(root, "node_modules"), "junction");
  for (const [name, text] of Object.entries(sources)) {
    writeFileSync(
      join(root, `contracts/crosschain/${name}.sol`),
      `// SPDX-License-Identifier: MIT\npragma solidity 0.8.30;\n${text}`,
    );
  }
  return contractReference(buildOf(root), roles);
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
    /// @notice Pays \`to\`. Only the owner may call it. It cannot be undone.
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

describe("contractReference (documentation generator)", () => {
  it("reports a function without NatSpec, but not one that inherits it", () => {
    expect(referenceTo({ Purse: PURSE }).problems).to.deep.equal(["Purse.held() has no NatSpec."]);
  });

  it("reports a second NatSpec tag on one line, which the compiler would treat as text", () => {
    const hidden =
      "interface IBox {\n/// @param a One. @param b Two.\nfunction sum(uint8 a, uint8 b) external view;\n}";
    expect(referenceTo({ IBox: hidden }).problems).to.deep.equal([
      "IBox.sum(uint8,uint8) has two NatSpec tags on one line.",
    ]);
  });

  it("reports a state-changing function whose NatSpec omits who may call it or gives the wrong role", () => {
    const Gateway = `contract Gateway {
      /// @notice Pauses everything. Requires the \`GUARDIAN\` role.
      function pauseAll() external {}
      /// @notice Pauses a lane. Requires the \`PAUSER\` role.
      function pauseLane() external {}
      /// @notice Accepts a payment.
      receive() external payable {}
    }`;
    const pauser: RoleDefinition = {
      id: 3n,
      name: "PAUSER",
      purpose: "pauses",
      members: [],
      functions: { Gateway: ["pauseAll", "pauseLane"] },
    };
    const [wrongRole, noCaller, ...others] = referenceTo({ Gateway }, [pauser]).problems;
    expect(wrongRole).to.contain("Gateway.pauseAll() does not name the role PAUSER");
    expect(noCaller).to.contain("Gateway.receive does not say who may call it");
    expect(others).to.deep.equal([]);
  });

  it("documents a function's signature, allowed callers, and the errors of its modifiers and most derived overrides", () => {
    const page = referenceTo({ Purse: PURSE }).pages.get("contracts/crosschain/Purse.md") ?? "";
    expect(page).to.include(
      [
        "`function pay(address to, Coin coin) external`",
        "Pays `to`. It cannot be undone.",
        "**Callers:** Only the owner may call it.",
        "- `coin`: How much of it.",
        "**Errors:** `NotOwner`",
        `**Selector:** \`${id("pay(address,(uint128))").slice(0, 10)}\``,
      ].join("\n\n"),
    );
    expect(page).to.include(`\`amount\` in wei.\n\n**Topic:** \`${id("Paid(address,uint256)")}\``);
    expect(page).to.include("### Coin");
  });
});
