import { expect } from "chai";
import type { ChainAccess } from "../../../../relayer/app/chainAccess";
import { OPERATOR_STATUS } from "../../../../relayer/cassini/operatorStatus";
import type { RelayerConfig } from "../../../../relayer/config/config";
import type { Finding } from "../../../../relayer/app/doctor/finding";
import { peersFinding } from "../../../../relayer/app/doctor/peersFinding";
import { registrationFindings } from "../../../../relayer/app/doctor/registrationFindings";
import { diskSpaceFindings } from "../../../../relayer/app/doctor/diskSpaceFindings";
import { freePort } from "../../../../devnet/nodes/nodes";
import { writeDeploymentFile } from "../../../support/deploymentFile";
import { temporaryFolder } from "../../../support/temporaryFolder";
import { listen, type Listening } from "../../../support/endpoints/loopback";
import { twoChains } from "../twoChains";

const SIGNER = `0x${"51".repeat(20)}`;
const OTHER = `0x${"07".repeat(20)}`;
const OPERATOR = `0x${"0a".repeat(20)}`;
const REGISTRY = `0x${"be".repeat(20)}`;
const PUBLIC_URL = "https://relayer.example.org";

describe("relayer doctor command: validator registration", () => {
  const signal = new AbortController().signal;

  async function findings(
    operator: { status: bigint; signer?: string; publicUrl?: string },
    publicUrl: string | undefined = PUBLIC_URL,
  ): Promise<readonly [Finding, Finding]> {
    const views =
      (_contract: unknown, to: string) =>
      (name: string): Promise<unknown> => {
        expect(to).to.equal(REGISTRY);
        if (name === "closableAt") return Promise.resolve(1_700_000_000n);
        return Promise.resolve(
          name === "operators" ? [OPERATOR] : { signer: SIGNER, publicUrl: PUBLIC_URL, ...operator },
        );
      };
    const access = { config: { name: "home" }, views } as unknown as ChainAccess;
    const all = await Promise.all(registrationFindings(access, REGISTRY, { signer: SIGNER, publicUrl }, signal));
    return all as unknown as readonly [Finding, Finding];
  }

  for (const [word, status] of [
    ["active", OPERATOR_STATUS.active],
    ["on standby", OPERATOR_STATUS.standby],
  ] as const) {
    it(`passes for a validator that is ${word} and has registered the configured public URL`, async () => {
      const [registered, announced] = await findings({ status });
      expect(registered).to.include({ ok: true, detail: `${OPERATOR} is ${word}` });
      expect(announced).to.include({ ok: true, detail: PUBLIC_URL });
    });
  }

  for (const [state, word, status] of [
    ["still a candidate", "validator:vote", OPERATOR_STATUS.candidate],
    ["inactive", "validator:unjail", OPERATOR_STATUS.inactive],
    ["closed", "is closed", OPERATOR_STATUS.closed],
    ["slashed", "was slashed", OPERATOR_STATUS.slashed],
  ] as const) {
    it(`fails for a validator that is ${state}, with a message that contains "${word}"`, async () => {
      const [registered] = await findings({ status });
      expect(registered.ok).to.equal(false);
      expect(registered.detail).to.include(word);
    });
  }

  it("fails and suggests validator:register if no validator has registered the signing key", async () => {
    const [registered, announced] = await findings({ status: OPERATOR_STATUS.active, signer: OTHER });
    expect(registered).to.include({ ok: false, detail: `no operator signs with ${SIGNER}` });
    expect(registered.remedy).to.include("validator:register");
    expect(announced.ok).to.equal(false);
  });

  it("fails if api.publicUrl differs from the URL in the registry, ignoring a trailing slash", async () => {
    const status = OPERATOR_STATUS.active;
    const [, wrong] = await findings({ status, publicUrl: "https://old.example.org" });
    expect(wrong).to.include({
      ok: false,
      detail: `the registry lists https://old.example.org, but api.publicUrl is ${PUBLIC_URL}`,
    });
    const access = await findings({ status, publicUrl: `${PUBLIC_URL}/` });
    expect(access[1].ok).to.equal(true);
  });
});

describe("relayer doctor command: peers and disk space", () => {
  const signal = new AbortController().signal;
  let peer: Listening;
  let directory: string;
  before(async () => {
    directory = temporaryFolder("doctor-room-");
    peer = await listen(({ url }, response) => response.writeHead(url === "/health" ? 200 : 404).end("{}"));
  });
  after(() => peer.stop());

  const configured = (change: Record<string, unknown>): RelayerConfig =>
    twoChains(
      (each) => (each === 1 ? { deployment: writeDeploymentFile(31_337, { Rollup: OTHER }) } : {}),
      change,
      directory,
    );

  /** The finding about two peers beside this operator: one that answers, and one that does not. */
  async function peersOf(members: readonly string[]): Promise<Finding> {
    const config = configured({ peers: { static: [peer.url, `http://127.0.0.1:${await freePort()}`] } });
    const access = { currentEpoch: () => Promise.resolve({ signers: members }) } as unknown as ChainAccess;
    return peersFinding(config, new Map([[31_337n, access]]), [SIGNER], signal);
  }

  it("passes if the reachable peers and this validator together form a quorum", async () => {
    const found = await peersOf([SIGNER, OTHER, OPERATOR].slice(0, 2));
    expect(found.ok).to.equal(true);
    expect(found.detail).to.match(/^1 of 2 responded, 1 needed; unreachable: http:\/\/127\.0\.0\.1:\d+$/);
  });

  it("fails if too few peers respond to form a quorum", async () => {
    const found = await peersOf([SIGNER, OTHER, OPERATOR, REGISTRY]);
    expect(found.ok).to.equal(false);
    expect(found.detail).to.match(/^1 of 2 responded, 2 needed/);
    expect(found.remedy).to.include("peers.static");
  });

  it("checks the free space of every data directory, and fails if the sequencer's has no room for its checkpoints", async () => {
    const rollup = { snapshots: "snapshots" };
    const roles = { roles: { sequencer: true }, send: true, sender: { privateKey: `0x${"11".repeat(32)}` } };
    const sequencer = { directory: "log", checkpointBytes: 2 ** 40 };
    const all = await Promise.all(diskSpaceFindings(configured({ ...roles, rollup: { ...rollup, sequencer } })));
    expect(all.map(({ subject, ok }) => [subject, ok])).to.deep.equal([
      ["store", true],
      ["layer 2", true],
      ["sequencer", false],
      ["snapshots", true],
    ]);
    expect(all[2]?.detail).to.match(/less than 3299\.5 GB$/);
  });
});
