import { createHash } from "node:crypto";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { getAddress } from "ethers";
import { temporaryFolder } from "../../test/support/temporaryFolder";
import { installPeer } from "../bench/peers/installPeer";
import { HARDHAT, ratioOf, runProgram } from "./costs";
import type { Fixture } from "./row";

const PEER_VERSION = "1.0.8";
/** The peer would need several gigabytes for a million rows. Its time for each row grows with their number. */
const MAX_PEER_ROWS = 100_000;
const BUDGET = { peakMegabytes: 500 };

/** Builds and saves the peer's tree of a CSV file, without validating the file. */
const PEER_PROGRAM = `
  const { readFileSync, writeFileSync } = require("node:fs");
  const [folder, csv, out] = process.argv.slice(1);
  const { StandardMerkleTree } = require(folder + "/node_modules/@openzeppelin/merkle-tree");
  const rows = readFileSync(csv, "utf8").split("\\n").map((line) => line.split(","));
  const values = rows.map(([account, amount], index) => [index, account, BigInt(Math.round(amount * 100)) + "0".repeat(16)]);
  writeFileSync(out, JSON.stringify(StandardMerkleTree.of(values, ["uint256", "address", "uint256"]).dump()));`;

/** A list of recipients whose addresses have checksums. */
export const airdrops: Fixture = {
  usual: 100_000,
  unit: "recipients",
  async run({ size, seed, measure }) {
    const peer = installPeer(`merkle-tree-${PEER_VERSION}`, { "@openzeppelin/merkle-tree": PEER_VERSION });
    const folder = temporaryFolder("airdrop-");
    const trees = temporaryFolder("trees-");
    const accountOf = (at: number): string => getAddress(createHash("sha1").update(`${seed} ${at}`).digest("hex"));
    const lines = Array.from({ length: size }, (_, at) => `${accountOf(at)},${1 + (at % 90)}.${at % 97}`);
    const peerRows = Math.min(size, MAX_PEER_ROWS);
    writeFileSync(join(folder, "list.csv"), lines.join("\n"));
    writeFileSync(join(folder, "peer.csv"), lines.slice(0, peerRows).join("\n"));
    const build = (): ReturnType<typeof runProgram> =>
      runProgram([HARDHAT, "airdrop:build", "--csv", join(folder, "list.csv"), "--out", join(trees, "tree.json")]);
    // The first run may have to list the tasks.
    runProgram([HARDHAT, "airdrop:build", "--help"]);

    const name = "airdrop:build, beside the CPU time of @openzeppelin/merkle-tree for each row";
    await measure(
      { name, covers: ["airdrop:build"], growth: "linear", budget: { ...BUDGET, ratio: 0.25 } },
      async () => {
        const theirs = runProgram(["-e", PEER_PROGRAM, peer, join(folder, "peer.csv"), join(folder, "peer.json")]);
        const { cost } = build();
        return { ...cost, ratio: ratioOf(cost.cpuMs / size, theirs.cost.cpuMs / peerRows) };
      },
    );
    const serving = { name: "loading a tree and serving proofs", covers: ["web GET /airdrops/*"] };
    await measure({ ...serving, growth: "linear", budget: BUDGET }, async () => {
      return runProgram(["--import", "tsx", join(__dirname, "serveAirdrop.ts"), trees, accountOf(size - 1)]).cost;
    });
  },
};
