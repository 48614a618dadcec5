import type { Plants } from "../plant";

/** Bugs in the rollup's batches, fraud proofs, bonds and certificates. */
export const ROLLUP_PLANTS: Plants = {
  Rollup: [
    {
      breaks: ["ROLLUP-3: A valid segment is never proven invalid"],
      at: "layer2/Rollup.sol:_isValid",
      code: "before != expected",
      bug: "false",
    },
    {
      breaks: ["ROLLUP-3: A valid segment is never proven invalid"],
      at: "layer2/Rollup.sol:_isValid",
      code: "_requireEntries(proof.before.queue, proof.witness.entries);",
      bug: "",
    },
    {
      breaks: ["ROLLUP-3: A valid segment is never proven invalid"],
      at: "layer2/Rollup.sol:proveFraud",
      code: "parentHash != batch.parent",
      bug: "false",
    },
    {
      breaks: ["ROLLUP-3: A valid segment is never proven invalid"],
      at: "layer2/CalldataSegments.sol:open",
      code: "segment != 0",
      bug: "false",
    },
    {
      breaks: ["ROLLUP-3: A valid segment is never proven invalid"],
      at: "layer2/CalldataSegments.sol:open",
      code: "_requireSegment(segment, hashes, claimed, keccak256(shown.body));",
      bug: "",
    },
    {
      breaks: ["ROLLUP-3: An invalid batch can be proven throughout its challenge window"],
      at: "layer2/Rollup.sol:_isValid",
      code: "segment >= batch.segments",
      bug: "segment + 1 >= batch.segments",
    },
    {
      breaks: ["ROLLUP-3: An invalid batch can be proven throughout its challenge window"],
      at: "layer2/Rollup.sol:proveFraud",
      bug: "if (block.timestamp + 1 == proof.batch.postedAt + CHALLENGE_SECONDS) revert();",
    },
    {
      breaks: ["ROLLUP-3: A final batch never changes"],
      at: "layer2/Rollup.sol:proveFraud",
      code: "_isFinal(batch)",
      bug: "block.timestamp > batch.postedAt + CHALLENGE_SECONDS",
    },
    {
      breaks: [
        "ROLLUP-3: A final batch never changes",
        "ROLLUP-7: Exactly a stalled rollup can be frozen, at its last final batch",
      ],
      at: "layer2/Rollup.sol:freeze",
      code: "_isFinal(next)",
      bug: "false",
    },
    {
      breaks: ["ROLLUP-3: Only a batch that outlasts its challenge window is final"],
      at: "layer2/Rollup.sol:_requireFinal",
      code: "!_isFinal(batch)",
      bug: "!_isFinal(batch) && !isCertified[batchHash]",
    },
    {
      breaks: ["ROLLUP-5: A rollback returns the consumed entries to the L1 queue"],
      at: "layer2/Rollup.sol:proveFraud",
      code: "_head.queueLength",
      bug: "proof.parent.state.queue",
    },
    {
      breaks: ["ROLLUP-5: No batch skips an overdue entry"],
      at: "layer2/Rollup.sol:_requireQueueServed",
      code: "due || queuedAt <= queueTime",
      bug: "queuedAt <= queueTime",
    },
    {
      breaks: ["ROLLUP-6: Bonds are conserved"],
      at: "layer2/PosterBonds.sol:payBond",
      code: "_owed += msg.value;",
      bug: "",
    },
    {
      breaks: ["ROLLUP-6: A proof takes only the bond of the batch's poster, and credits half of it to the prover"],
      at: "layer2/Rollup.sol:proveFraud",
      code: "_takeBond(batch.poster, proof.prover)",
      bug: "_takeBond(proof.parent.poster, proof.prover)",
    },
    {
      breaks: ["ROLLUP-6: A bond outlasts the challenge window of its poster's last batch"],
      at: "layer2/PosterBonds.sol:withdrawBond",
      code: "block.timestamp < until",
      bug: "block.timestamp + 1 < until",
    },
    {
      breaks: ["ROLLUP-6: Only a poster whose bond is locked can post"],
      at: "layer2/PosterBonds.sol:_requireBonded",
      code: "uint64(word >> 128) != 0",
      bug: "false",
    },
    {
      breaks: ["ROLLUP-6: In the end, all bonds, rewards and fees can leave"],
      at: "layer2/PosterBonds.sol:_takeBond",
      code: "_owed -= burned;",
      bug: "",
    },
    {
      breaks: ["ROLLUP-7: Exactly a stalled rollup can be frozen, at its last final batch"],
      at: "layer2/Rollup.sol:freeze",
      code: "block.timestamp < at",
      bug: "block.timestamp + 1 < at",
    },
    {
      breaks: ["ROLLUP-13: An honest certifier is never slashable"],
      at: "layer2/Rollup.sol:freeze",
      code: "_latestBeforeFreeze = latest.number;",
      bug: "",
    },
    {
      breaks: ["ROLLUP-13: An honest certifier is never slashable"],
      at: "layer2/Rollup.sol:proveFraud",
      code: "isProvenInvalid[batchHash] = true;",
      bug: "delete _batchHashes[proof.parent.number];",
    },
    {
      breaks: ["ROLLUP-13: The signer of a proven batch or of a descendant can be slashed"],
      at: "layer2/CertificateSlashing.sol:proveInvalidCertificate",
      code: "ROLLUP.isCanonicalOrDiscarded(batchHash, number)",
      bug: "!ROLLUP.isProvenInvalid(batchHash)",
    },
    {
      breaks: ["ROLLUP-13: The signer of a proven batch or of a descendant can be slashed"],
      at: "layer2/Rollup.sol:isCanonicalOrDiscarded",
      code: "number <= _latestBeforeFreeze",
      bug: "_head.frozen",
    },
    {
      breaks: ["The signer of a batch that was never posted can be slashed"],
      at: "layer2/Rollup.sol:isCanonicalOrDiscarded",
      code: "_batchHashes[number] == batchHash",
      bug: "_batchHashes[number] != 0",
    },
    {
      breaks: ["The signer of an invalid batch is not slashable without a proof"],
      at: "layer2/Rollup.sol:isCanonicalOrDiscarded",
      code: "number <= _head.number",
      bug: "number < _head.number",
    },
    {
      breaks: ["A certificate needs exactly a canonical batch and a quorum of a valid, accountable set"],
      at: "layer2/Rollup.sol:certify",
      code: "!IValidatorRegistry(registry).isAccountable(epoch)",
      bug: "false",
    },
    {
      breaks: ["A proof needs a commitment that is two blocks old"],
      at: "layer2/Rollup.sol:_requireCommitment",
      code: "block.number < provableFrom",
      bug: "block.number + 1 < provableFrom",
    },
    {
      breaks: ["Only a canonical batch can be proven invalid"],
      at: "layer2/Rollup.sol:_requireCanonical",
      code: "batch.number > _head.number",
      bug: "false",
    },
    {
      breaks: ["A proof rolls back to the parent, and freezes the rollup exactly if the parent is too old"],
      at: "layer2/Rollup.sol:proveFraud",
      code: "since != 0",
      bug: "false",
    },
    {
      breaks: ["Until a freeze, a sequencer can always post, and others can once posting is open"],
      at: "layer2/Rollup.sol:proveFraud",
      code: "_countFrom(proof.parent.state);",
      bug: "",
    },
  ],
};
