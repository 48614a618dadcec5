import { createReadStream, readFileSync } from "node:fs";
import { join } from "node:path";
import { Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { getBytes, hexlify, id } from "ethers";
import { unsalted } from "../../../protocol/apps/eas/saltedFile";
import { readOrderFile } from "../../../protocol/game/marketOrder";
import { Ledger } from "../../../protocol/layer2/ledger/ledger";
import { readSnapshot } from "../../../relayer/layer2/follower/snapshots/snapshot";
import { SnapshotFiles } from "../../../relayer/layer2/follower/snapshots/snapshotFiles";
import { changedLeaves } from "../../../relayer/layer2/replica/leafChanges";
import { isCopiedDirectory, isImportedDirectory } from "../../../relayer/layer2/sequencer/storage/directoryIdentity";
import { FileLogStore } from "../../../relayer/layer2/sequencer/storage/fileLogStore";
import type { SequencerLog } from "../../../relayer/layer2/sequencer/storage/logPort";
import { decodeRecord as decodeLogRecord, encodeRecord } from "../../../relayer/layer2/sequencer/storage/logRecord";
import { decodeState } from "../../../relayer/layer2/sequencer/storage/stateFile";
import { readTreeFile } from "../../../runtime/airdrop/treeFile";
import { readArchive } from "../../../runtime/backup/archive";
import { whereMoved } from "../../../runtime/files/movedData";
import { systemClock } from "../../../runtime/systemClock";
import { decodeRecord as decodeChannel } from "../../../sdk/channel/record";
import { Lists } from "../../../sdk/chat/lists";
import { decryptFile } from "../../../sdk/files/privateFile";
import { headerOf, openHeader, unlockFile } from "../../../sdk/nostr/lock";
import { FileStore } from "../../../sdk/store/fileStore";
import { Bans } from "../../../services/files/pinning/bans";
import { Catalog } from "../../../services/files/pinning/catalog";
import { Plan } from "../../../services/files/pinning/plan";
import { Space } from "../../../services/files/pinning/space";
import { diskBucket } from "../../../services/files/store/diskBucket";
import { FileStore as BlockStore } from "../../../services/files/store/fileStore";
import { IndexerStore, type Rows } from "../../../services/indexer/indexerStore";
import { findReplay, historyBefore } from "../../../services/indexer/layer2/history";
import type { SiteConfig } from "../../../services/supervisor/siteConfig";
import { storedFacts } from "../../../services/supervisor/siteFacts";
import { secretsIn } from "../../../tasks/game/secrets";
import { sharedIn } from "../../../web/src/features/attachments/sharedFile";
import { crypto } from "../layer2/ledger";
import { openLog } from "../layer2/logSessions";

const PASSWORD = "public test password";
const SECRET = getBytes(id("public test seed"));
const ROLLUP = `0x${"ab".repeat(20)}`;

const textIn = (folder: string, name: string): string => readFileSync(join(folder, name), "utf8");
const textOf = (bytes: Uint8Array | undefined): string => Buffer.from(bytes ?? []).toString();

async function contentOf(log: SequencerLog): Promise<object> {
  const checkpoint = log.checkpoints[0]!;
  const { ledger, ...batch } = await decodeState(checkpoint.file, await log.readCheckpoint(checkpoint), crypto);
  const records = [];
  for await (const section of log.read(checkpoint)) records.push(...section.records.map(decodeLogRecord));
  return { ...batch, state: ledger.state(), records, encoded: records.map(encodeRecord) };
}

async function sequencerDirectory(folder: string): Promise<unknown> {
  const store = new FileLogStore(folder, `56:${ROLLUP}`);
  try {
    const session = await store.begin();
    const log = await openLog(session);
    const content = await contentOf(log).finally(() => log.close());
    return { ...content, loans: await session.loans.all() };
  } finally {
    await store.close();
  }
}

async function snapshot(folder: string): Promise<unknown> {
  const [path = ""] = await new SnapshotFiles(folder, 0n).paths();
  const { queued, ...header } = await readSnapshot(createReadStream(path), [new Ledger(crypto)], async () => true);
  return { ...header, queued: [...queued] };
}

async function channelJournal(folder: string): Promise<unknown> {
  const store = await FileStore.open(folder);
  await store.close();
  const channels = await store.channels();
  return Promise.all(channels.map(async (channel) => [channel, decodeChannel(`${await store.load(channel)}`)]));
}

async function backup(folder: string): Promise<unknown> {
  const files: Record<string, string> = {};
  const options = { password: PASSWORD, signal: new AbortController().signal };
  const manifest = await readArchive(join(folder, "backup"), options, async ({ name, bytes }) => {
    files[name] = textOf(await buffer(Readable.from(bytes)));
  });
  return { manifest, files };
}

async function fileServerBucket(folder: string): Promise<unknown> {
  const bucket = diskBucket(folder);
  const bans = new Bans([]);
  const catalog = new Catalog(
    { bucket } as ConstructorParameters<typeof Catalog>[0],
    bans,
    systemClock,
    () => undefined,
  );
  await catalog.open();
  const blocks = new BlockStore(bucket, (cid) => plan.blockChanged(cid));
  const plan: Plan = new Plan({ store: blocks, bans, named: async () => ({ wants: [], banned: [] }) });
  const space = new Space(blocks, 1_000_000, plan, systemClock);
  await space.relist();
  // The sweep keeps the owner's block, and deletes the other one only if it finds since when that has been unwanted.
  await space.sweep(true);
  return {
    creations: [...catalog.creations],
    parcels: [...catalog.parcels],
    listings: [...catalog.listings].map(([account, files]) => [account, [...files]]),
    stakes: [...catalog.stakes].map(([account, { wei }]) => [account, wei]),
    blocked: bans.files(),
    kept: [...blocks.sizes.keys()],
  };
}

async function airdropList(folder: string): Promise<unknown> {
  const tree = await readTreeFile(join(folder, "airdrop.json"));
  const entries = Array.from(tree.entries, ({ account }) => {
    const { index, amount, proof } = tree.claimOf(account) ?? {};
    return { index, account, amount, proof };
  });
  const { format } = JSON.parse(textIn(folder, "airdrop.json")) as { readonly format: string };
  return { format, root: tree.root, total: `${tree.entries.total}`, entries };
}

async function indexerHistory(folder: string): Promise<unknown> {
  const store = await IndexerStore.open({ sqlite: join(folder, "indexer.sqlite") }, "chains", () => undefined);
  try {
    const terms = textIn(folder, "terms").split(" ");
    await store.insert("pages", [[1, "key-1", readFileSync(join(folder, "page"))]]);
    await store.insert(
      "terms",
      terms.map((term): Rows["terms"] => [BigInt(term), 1]),
    );
    await store.insert("replays", [["1", readFileSync(join(folder, "replay"))]]);
    const filters = [
      {},
      { subject: "ada" },
      { name: "Transfer" },
      { subject: "ada", name: "Transfer" },
      { hash: "0x01" },
    ];
    const found = await Promise.all(filters.map((filter) => historyBefore(store, filter, "key-2", 1)));
    return { found, replay: await findReplay(store, "1") };
  } finally {
    await store.close();
  }
}

async function lockedFile(folder: string): Promise<unknown> {
  const file = readFileSync(join(folder, "model"));
  const header = openHeader(headerOf(file), SECRET);
  return { item: header?.item, content: textOf(await unlockFile(file, `${header?.key}`)) };
}

async function sharedFile(folder: string): Promise<unknown> {
  const shared = sharedIn(textIn(folder, "message"));
  const file = await decryptFile(`${shared?.key}`, readFileSync(join(folder, "file")));
  return { ...shared, name: file?.name, content: textOf(file?.content) };
}

function chatLists(folder: string): unknown {
  const lists = new Lists(SECRET);
  for (const event of JSON.parse(textIn(folder, "events.json"))) lists.take(event);
  return { ...lists.entries, teams: lists.teams };
}

function siteFacts(directory: string): unknown {
  const site: object = { directory, chains: [{ chainId: 56n }], rollup: { address: ROLLUP, startBlock: 9n } };
  return storedFacts(site as SiteConfig);
}

/** For each stored format, the function that reads a folder with a sample of it. */
export const FORMAT_READERS: Readonly<Record<string, (folder: string) => unknown>> = {
  "the sequencer's manifest, log, checkpoint and quota delegations": sequencerDirectory,
  "the markers of restored, imported and moved data": async (folder) => ({
    isRestored: await isCopiedDirectory(join(folder, "a")),
    isCopied: await isCopiedDirectory(join(folder, "b")),
    isImported: await isImportedDirectory(join(folder, "c")),
    moved: whereMoved(join(folder, "store.sqlite")),
  }),
  "a snapshot": snapshot,
  "a follower's changes to leaves": (folder) => [
    ...changedLeaves(readFileSync(join(folder, "changes")), "before", () => Uint8Array.of(1, 9, 9, 4)),
  ],
  "a channel journal": channelJournal,
  "a backup": backup,
  "a file server's bucket": fileServerBucket,
  "the indexer's layer 2 history": indexerHistory,
  "a site's facts": siteFacts,
  "game secrets": (folder) => secretsIn(join(folder, "secrets.json")).find("0x01"),
  "an order file": (folder) => readOrderFile(textIn(folder, "order.json")),
  "an airdrop list": airdropList,
  "a salted file": (folder) => textOf(unsalted(readFileSync(join(folder, "file")))),
  "a locked file": lockedFile,
  "a shared private file": sharedFile,
  "friend lists and teams": chatLists,
};

/** Converts a reader's result to plain JSON values. */
export function plain(value: unknown): unknown {
  function replacer(this: Record<string, unknown>, key: string, converted: unknown): unknown {
    const original = this[key];
    if (original instanceof Uint8Array) return hexlify(original);
    return typeof original === "bigint" ? `${original}` : converted;
  }
  return JSON.parse(JSON.stringify(value, replacer) ?? "null");
}
