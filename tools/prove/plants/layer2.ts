import type { Plants } from "../plant";

/** Bugs in the rollup's state transition, verifier and vault. */
export const LAYER2_PLANTS: Plants = {
  Transition: [
    {
      breaks: ["ROLLUP-1: Each asset is conserved"],
      at: "layer2/libraries/LedgerTurns.sol:_payOutcome",
      code: "i + 1 == shares.length",
      bug: "false",
    },
    {
      breaks: ["ROLLUP-1: Items are conserved, unless they are burned"],
      at: "layer2/libraries/LedgerItems.sol:mint",
      code: "available - amount",
      bug: "available",
    },
    {
      breaks: ["ROLLUP-2: Every input has a result"],
      at: "layer2/libraries/LedgerTransfers.sol:transfer",
      code: "amount > from.get(LedgerLeaves.AMOUNT)",
      bug: "false",
    },
    {
      breaks: ["ROLLUP-2: A rejected transaction changes nothing"],
      at: "layer2/libraries/LedgerTransfers.sol:transfer",
      code: "result == LedgerResult.APPLIED",
      bug: "true",
    },
    {
      breaks: ["WORK-2: Only a posted transaction that is not applied makes the state forbidden"],
      at: "layer2/libraries/LedgerExecutor.sol:execute",
      code: "results[count] != LedgerResult.APPLIED",
      bug: "false",
    },
    {
      breaks: ["ROLLUP-3: The verifier finds the true root"],
      at: "layer2/RollupVerifier.sol:_hashes",
      code: "leaves[i].length != 0",
      bug: "leaves[i].length > 25",
    },
    {
      breaks: ["ROLLUP-3: The verifier rejects a forged leaf"],
      at: "layer2/RollupVerifier.sol:execute",
      code: "given != state.root",
      bug: "false",
    },
    {
      breaks: ["ROLLUP-12: A key spends only its budget"],
      at: "layer2/libraries/LedgerAuthority.sol:_authorize",
      code: "charge(account, slot, right.amount);",
      bug: "",
    },
    {
      breaks: ["ROLLUP-12: A key cannot change the owner"],
      at: "layer2/libraries/LedgerAccounts.sol:changeOwner",
      code: "LedgerAuthority.OWNER_ONLY",
      bug: "LedgerAuthority.ALL_SCOPES",
    },
    {
      breaks: ["A stranger cannot act for an account"],
      at: "layer2/libraries/LedgerAuthority.sol:nonceAfter",
      code: "uint160(step.sender) == signer",
      bug: "true",
    },
    {
      breaks: ["Only the sender's balances can fall"],
      at: "layer2/libraries/LedgerTransfers.sol:transfer",
      code: "to.add(LedgerLeaves.AMOUNT, amount);",
      bug: "to.set(LedgerLeaves.AMOUNT, amount);",
    },
  ],
  RollupVault: [
    {
      breaks: ["ROLLUP-1: The vault holds exactly what it owes"],
      at: "layer2/RollupVault.sol:_passOn",
      code: "amount - reserved",
      bug: "amount",
    },
    {
      breaks: ["ROLLUP-4: A claim pays its owner in full"],
      at: "layer2/RollupVault.sol:claimExit",
      code: "to == address(0)",
      bug: "true",
    },
    {
      breaks: ["ROLLUP-4: A deferred payment reaches its owner, or stays owed"],
      at: "layer2/RollupVault.sol:payOwed",
      code: "_setOwed(account, token, 0);",
      bug: "",
    },
    {
      breaks: ["ROLLUP-4: A deferred payment reaches its owner, or stays owed"],
      at: "layer2/RollupVault.sol:payOwedItems",
      code: "_sendOwedItems(account, id, account)",
      bug: "_sendOwedItems(account, id, msg.sender)",
    },
    {
      breaks: ["ROLLUP-4: A forged leaf is never paid"],
      at: "layer2/libraries/LedgerProof.sol:open",
      code: "given != root",
      bug: "false",
    },
    {
      breaks: ["ROLLUP-4: A leaf is paid at most once"],
      at: "layer2/RollupVault.sol:_claim",
      code: "_claimed.set(index);",
      bug: "",
    },
    {
      breaks: ["ROLLUP-4: An exit is filled at most once"],
      at: "layer2/RollupVault.sol:fillExit",
      code: "fill.payer != address(0)",
      bug: "false",
    },
    {
      breaks: ["ROLLUP-4: Only a final state pays"],
      at: "layer2/Rollup.sol:_isFinal",
      code: "CHALLENGE_SECONDS",
      bug: "CHALLENGE_SECONDS - 1",
    },
    {
      breaks: ["ROLLUP-5: Exactly the deposits that a freeze left unconsumed are refunded, once"],
      at: "layer2/RollupVault.sol:refund",
      code: "number < head.queue",
      bug: "number + 1 < head.queue",
    },
    {
      breaks: ["ROLLUP-7: After a freeze, all funds can leave"],
      at: "layer2/libraries/SessionEnd.sol:partsOf",
      code: "parts[i] = stake;",
      bug: "parts[0] = stake;",
    },
    {
      breaks: ["ROLLUP-7: Only the frozen state allows an escape"],
      at: "layer2/RollupVault.sol:_requireFrozen",
      code: "batch.number != head.number",
      bug: "false",
    },
    {
      breaks: ["ROLLUP-8: A valid claim never fails"],
      at: "layer2/RollupVault.sol:_pay",
      code: "_payOrOwe(to, tokenOf(asset), amount);",
      bug: "_transferOut(tokenOf(asset), to, amount);",
    },
  ],
  Verifier: [
    {
      breaks: ["check_ROLLUP_3_witnessIsCheckedBeforeUse"],
      at: "layer2/RollupVerifier.sol:execute",
      code: "step.leaves.requireAscending();",
      bug: "step.leaves.requireAscending(); LedgerExecutor.execute(step, SESSIONS, body, witness.entries);",
    },
    {
      breaks: ["check_ROLLUP_3_onlyTheTrueLeafPasses"],
      at: "layer2/RollupVerifier.sol:_hashes",
      code: "keccak256(leaves[i])",
      bug: "keccak256(LedgerLeaves.slice(leaves[i], 0, 25))",
    },
    {
      breaks: ["check_ROLLUP_3_witnessNamesEachLeafOnce"],
      at: "layer2/libraries/LedgerLeaves.sol:requireAscending",
      code: "index + 1",
      bug: "index",
    },
    {
      breaks: ["check_ROLLUP_3_writeStaysInItsField"],
      at: "layer2/libraries/LedgerLeaves.sol:_set",
      code: "leaf.length < offset + size",
      bug: "false",
    },
    {
      // Clears the byte that follows the field.
      breaks: ["check_ROLLUP_3_writeStaysInItsField"],
      at: "layer2/libraries/LedgerLeaves.sol:set",
      code: "_set(leaf, field >> SIZE_BITS, field & SIZE_MASK, value);",
      bug: "_set(leaf, field >> SIZE_BITS, (field & SIZE_MASK) + 1, value << 8);",
    },
    {
      // Clears the first byte of the array that follows the leaf in memory.
      breaks: ["check_ROLLUP_3_writeStaysInItsField"],
      at: "layer2/libraries/LedgerLeaves.sol:_set",
      bug: "assembly { mstore8(add(add(leaf, 64), and(add(mload(leaf), 31), not(31))), 0) }",
    },
    {
      breaks: ["check_ROLLUP_2_decoderStaysInTheSegment"],
      at: "layer2/libraries/LedgerTransaction.sol:readPosted",
      code: "end + CompactSignature.BYTES > data.length",
      bug: "end > data.length",
    },
  ],
};
