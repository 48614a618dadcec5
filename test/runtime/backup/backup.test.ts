import { createHash, generateKeyPairSync, randomBytes } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, readdirSync, rmSync, statSync, writeFileSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { gzipSync } from "node:zlib";
import { expect } from "chai";
import { parse } from "yaml";
import { createBackup, type BackupPlan } from "../../../runtime/backup/createBackup";
import { database, plainFiles, rebuildable, type DataItem } from "../../../runtime/backup/dataItems";
import { decrypt, encrypt } from "../../../runtime/backup/encryption";
import { INCOMPLETE_MARKER, findKeys } from "../../../runtime/backup/keyFiles";
import { checkBackup, restoreBackup } from "../../../runtime/backup/restoreBackup";
import { BUILD } from "../../../runtime/version";
import { BACKUP, backUp, filesIn, restoreElsewhere } from "../../support/backups";
import { codeOf, failure } from "../../support/expectError";
import { privateFileMode } from "../../support/privateFileMode";
import { temporaryFolder } from "../../support/temporaryFolder";
import { withSchemas } from "../../../runtime/sql/checkDatabase";
import { writeArchive } from "../../../runtime/backup/archive";

const HEADER_BYTES = 64;
const SEALED_CHUNK_BYTES = 65_536 + 16;
const KEYSTORE = JSON.stringify({ version: 3, Crypto: { ciphertext: "00" } });
const CONFIG = "# A comment.\nsigner:\n  keystore: keys/a.json\n  passwordFile: keys/a.password\n";

function write(folder: string, files: Readonly<Record<string, string | Uint8Array>>): string {
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), content);
  }
  return folder;
}

/** Creates a folder with a configuration, a key and some data, and plans its backup. */
function installation(more: (folder: string) => readonly DataItem[] = () => []) {
  const folder = write(temporaryFolder("installed-"), {
    "relayer.yaml": CONFIG,
    "keys/a.json": "the keystore",
    "keys/a.password": "the keystore's password",
    "data/files/large": randomBytes(200_000),
    "data/files/empty": "",
  });
  const items = [plainFiles(join(folder, "data/files")), ...more(folder)];
  const plan: BackupPlan = { program: "relayer", config: join(folder, "relayer.yaml"), items, notes: [] };
  return { folder, plan };
}

const restoreInto = (folder: string, file: string, options = {}) =>
  restoreBackup(file, { ...BACKUP, program: "relayer", config: join(folder, "relayer.yaml"), ...options });

/** Restores these bytes, checks that nothing was written in or next to the target, and returns the error's code. */
async function rejectionOf(bytes: Uint8Array, options = {}): Promise<string> {
  const file = join(temporaryFolder("bytes-"), "backup");
  const parent = temporaryFolder("target-");
  writeFileSync(file, bytes);
  const code = await codeOf(restoreInto(join(parent, "inner"), file, options));
  expect(readdirSync(parent)).to.deep.equal([]);
  return code;
}

const encrypted = (bytes: Uint8Array) => buffer(encrypt(Readable.from([bytes]), BACKUP.password, BACKUP.cost));

/** Builds a backup as an attacker who knows its password could. Each entry is followed by one byte. */
function forged(entries: readonly object[], manifest = {}, end: readonly null[] = [null]): Promise<Buffer> {
  const record = (value: unknown): Buffer => {
    const bytes = Buffer.from(`0000${JSON.stringify(value)}`);
    bytes.writeUInt32BE(bytes.length - 4);
    return bytes;
  };
  const head = { ...BUILD, program: "relayer", createdAt: "2027-01-31T09:00:00Z", config: "c", notes: [], ...manifest };
  const files = [{ name: "c" }, ...entries].flatMap((entry) => [record({ size: 1, ...entry }), Buffer.from("x")]);
  return encrypted(gzipSync(Buffer.concat([record(head), ...files, ...end.map(record)])));
}

describe("createBackup", () => {
  it("creates a backup that restores the same files in another folder, readable only by their owner", async () => {
    const { folder, plan } = installation();
    const file = await backUp(plan);
    const restored = dirname(await restoreElsewhere(file));
    const { "keys/.gitignore": keyRules, "data/.gitignore": dataRules, ...files } = filesIn(restored);
    expect(files).to.deep.equal(filesIn(folder));
    for (const rules of [keyRules, dataRules]) expect(rules).to.match(/^\*$/m);
    for (const path of [file, ...Object.keys(filesIn(restored)).map((name) => join(restored, name))]) {
      expect(statSync(path).mode, path).to.equal(privateFileMode());
    }
  });

  it("throws BACKUP_PASSWORD_INVALID for a short password, and for a wrong password on restore", async () => {
    const { plan } = installation();
    const bytes = readFileSync(await backUp(plan));
    expect(await rejectionOf(bytes, { password: "another long password" })).to.equal("BACKUP_PASSWORD_INVALID");
    expect(await codeOf(backUp(plan, { password: "short" }))).to.equal("BACKUP_PASSWORD_INVALID");
  });

  it("encrypts and decrypts data of every length around a chunk boundary", async () => {
    for (const length of [0, 1, 65_535, 65_536, 65_537, 131_072]) {
      const plain = randomBytes(length);
      const sealed = await encrypted(plain);
      expect((await buffer(decrypt(Readable.from([sealed]), BACKUP.password))).equals(plain)).to.equal(true);
      if (length > 16) expect(sealed.includes(plain.subarray(0, 16))).to.equal(false);
    }
  });

  it("captures only the committed state of a database that is being written to", async () => {
    const { folder, plan } = installation((at) => database({ sqlite: join(at, "data/it's.sqlite") }, withSchemas()));
    const running = new DatabaseSync(join(folder, "data/it's.sqlite"));
    running.exec("pragma journal_mode = wal; create table t (a text); insert into t values ('committed')");
    running.exec("begin immediate; insert into t values ('open')");
    const restored = dirname(await restoreElsewhere(await backUp(plan)));
    running.exec("commit");
    running.close();
    const copy = new DatabaseSync(join(restored, "data/it's.sqlite"));
    expect(copy.prepare("select a from t").all()).to.deep.equal([{ a: "committed" }]);
    copy.close();
    expect(readdirSync(join(folder, "data")).filter((name) => name.startsWith("."))).to.deep.equal([]);
  });

  it("includes files from outside the configuration's folder, and the restore moves them inside and updates their paths", async () => {
    const outside = write(temporaryFolder("outside-"), { "bsc.json": "deployment", "site/facts": "facts" });
    const { folder, plan } = installation(() => [plainFiles(join(outside, "site/facts"))]);
    const settings = {
      chains: [{ deployment: join(outside, "bsc.json") }],
      directory: join(outside, "site"),
      signer: { keystore: join(folder, "keys/a.json") },
    };
    writeFileSync(plan.config, JSON.stringify(settings));
    const config = join(temporaryFolder("target-"), "relayer.yaml");
    const lines = await restoreInto(dirname(config), await backUp(plan));
    const { chains, directory, signer } = parse(readFileSync(config, "utf8")) as typeof settings;
    expect(lines.join()).to.contain(`! directory: a restore changes ${settings.directory} to ${directory}.`);
    const files = filesIn(dirname(config));
    expect([chains[0]!.deployment, `${directory}/facts`, signer.keystore].map((name) => files[name])).to.deep.equal([
      "deployment",
      "facts",
      "the keystore",
    ]);
  });

  it("leaves out caches that can be rebuilt, and warns about a file in the data folder that it was not configured to include", async () => {
    const { folder, plan } = installation((at) => [rebuildable(join(at, "data/files/cache"))]);
    write(folder, { "data/files/cache/a": "a", "data/new/b": "b" });
    const file = join(temporaryFolder("backups-"), "backup");
    const lines = await createBackup({ ...plan, directory: join(folder, "data") }, file, BACKUP);
    expect(lines.filter((line) => line.startsWith("!"))).to.have.lengthOf(1);
    expect(lines.at(-1)).to.contain(join(folder, "data/new/b"));
    expect(filesIn(dirname(await restoreElsewhere(file)))).not.to.have.any.keys("data/files/cache/a", "data/new/b");
  });

  it("ignores lost+found folders", async () => {
    const { folder, plan } = installation();
    write(folder, { "data/lost+found/a": "a", "data/files/lost+found/b": "b" });
    const file = join(temporaryFolder("backups-"), "backup");
    expect(await createBackup({ ...plan, directory: join(folder, "data") }, file, BACKUP)).to.have.lengthOf(1);
    expect(Object.keys(filesIn(dirname(await restoreElsewhere(file)))).join()).not.to.contain("lost+found");
  });

  it("fails and leaves no file if the backup would fill the disk", async () => {
    const { plan } = installation((at) => [
      { path: "", copy: () => [{ path: join(at, "huge"), size: Number.MAX_SAFE_INTEGER, bytes: [] }] },
    ]);
    const backups = temporaryFolder("backups-");
    expect((await failure(createBackup(plan, join(backups, "new"), BACKUP))).message).to.contain("would fill the disk");
    expect(filesIn(backups)).to.deep.equal({});
  });

  it("leaves out a PostgreSQL database with --local-only, and names it without its password", async () => {
    const { plan } = installation(() =>
      database({ postgres: "postgres://ada:hunter2@127.0.0.1:1/games?password=hunter2" }, withSchemas()),
    );
    const lines = await restoreInto(temporaryFolder("target-"), await backUp(plan, { localOnly: true }));
    expect(lines.join()).to.contain("postgres://ada@127.0.0.1:1/games").and.not.to.contain("hunter2");
  });

  it("contains the keys that the configuration does not name, and no other files of its folder", async () => {
    const { folder, plan } = installation();
    const keys = {
      "keys/owner.json": KEYSTORE,
      "keys/owner.password": "the owner's password",
      "keys/retired/words.txt": "twelve words",
      "data/signer.network": "{}",
      "old/next.json": KEYSTORE,
      "old/next.password": "the next password",
      deployer: `0x${"ab".repeat(32)}\n`,
      "data/tls.pem": generateKeyPairSync("ed25519").privateKey.export({ type: "pkcs8", format: "pem" }).toString(),
    };
    const earlier = readFileSync(await backUp(plan));
    const others = { "notes.json": "{}", "node_modules/a/key.json": KEYSTORE, "keys/earlier.backup": earlier };
    write(folder, { ...keys, ...others });
    const restored = filesIn(dirname(await restoreElsewhere(await backUp(plan))));
    expect(restored).to.include(keys).and.not.to.have.any.keys(Object.keys(others));
  });

  it("contains the keys next to a keystore outside the configuration's folder", async () => {
    const outside = write(temporaryFolder("outside-"), { "a.json": "signer", "owner.json": KEYSTORE, notes: "notes" });
    const { plan } = installation();
    writeFileSync(plan.config, JSON.stringify({ signer: { keystore: join(outside, "a.json") } }));
    const restored = filesIn(dirname(await restoreElsewhere(await backUp(plan))));
    expect(Object.values(restored)).to.include(KEYSTORE).and.not.to.include("notes");
  });

  it("throws BACKUP_FAILED in a container whose copy of the keys lacks one", async () => {
    const { folder, plan } = installation();
    write(folder, { [`keys/${INCOMPLETE_MARKER}`]: "" });
    expect(await codeOf(backUp(plan))).to.equal("BACKUP_FAILED");
  });

  it("has a newer format than release 3.0.0 reads, which would restore only the files", async () => {
    expect(readFileSync(await backUp(installation().plan)).readUInt32BE(8)).to.be.above(1);
  });

  it("leaves no partial file if it fails, and never overwrites an existing backup", async () => {
    const shrunk: DataItem = { path: "", copy: () => [{ path: join(folder, "log"), size: 2, bytes: [Buffer.of(1)] }] };
    const { folder, plan } = installation();
    const backups = write(temporaryFolder("backups-"), { old: "old" });
    const attempts = [
      () => createBackup({ ...plan, items: [...plan.items, shrunk] }, join(backups, "new"), BACKUP),
      () => createBackup(plan, join(backups, "old"), BACKUP),
      () => {
        rmSync(join(folder, "keys/a.json"));
        return createBackup(plan, join(backups, "new"), BACKUP);
      },
    ];
    for (const attempt of attempts) expect(await codeOf(attempt())).to.equal("BACKUP_FAILED");
    expect(filesIn(backups)).to.deep.equal({ old: "old" });
  });
});

describe("restoreBackup", () => {
  let file = "";
  let bytes = Buffer.alloc(0);
  before(async () => {
    file = await backUp(installation().plan);
    bytes = readFileSync(file);
  });

  it("throws RESTORE_REFUSED and changes nothing if the target folder has a conflicting file or a database journal", async () => {
    for (const name of ["relayer.yaml", "keys/a.json", "data/files/empty", "data/files/large-wal"]) {
      const folder = write(temporaryFolder("target-"), { [name]: "the KEYSTORE" });
      expect(await codeOf(restoreInto(folder, file)), name).to.equal("RESTORE_REFUSED");
      expect(filesIn(folder)).to.deep.equal({ [name]: "the KEYSTORE" });
    }
  });

  it("completes an interrupted restore", async () => {
    const config = await restoreElsewhere(file);
    const complete = filesIn(dirname(config));
    rmSync(config);
    await writeFile(`${config}.restoring`, "half");
    await restoreInto(dirname(config), file);
    expect(filesIn(dirname(config))).to.deep.equal(complete);
  });

  it("rejects a backup that is truncated, extended, changed or reordered", async () => {
    const [one, two, three] = [1, 2, 3].map((chunks) => HEADER_BYTES + chunks * SEALED_CHUNK_BYTES);
    const cut = [0, 10, HEADER_BYTES, one, three, bytes.length - 1].map((end) => bytes.subarray(0, end));
    const changed = [0, 11, 15, 20, 40, 60, 100, 150_000, bytes.length - 1].map((at) =>
      Buffer.from(bytes).fill(bytes[at]! ^ 2, at, at + 1),
    );
    const parts = [bytes.subarray(0, one), bytes.subarray(two, three), bytes.subarray(one, two), bytes.subarray(three)];
    for (const damaged of [...cut, ...changed, Buffer.concat(parts), Buffer.concat([bytes, Buffer.of(0)])]) {
      expect(await rejectionOf(damaged)).to.equal("BACKUP_DAMAGED");
    }
  });

  it("rejects path traversal, links and malformed contents, even in a backup encrypted with the right password", async () => {
    const names = ["../a", "a/../../b", "/tmp/a", "..\\a", "a//b", "./c", "", "a\0b", "c", "c/d"];
    const hostile = [
      ...names.map((name) => forged([{ name }])),
      ...[{ link: "/etc/passwd" }, { mode: 0o4755 }, { size: 2 ** 40 }, { size: -1 }, { store: 0 }].map((more) =>
        forged([{ name: "a", ...more }]),
      ),
      forged([], {}, []),
      forged([], {}, [null, null]),
      forged([], { config: "none" }),
      encrypted(randomBytes(99)),
    ];
    for (const [at, each] of hostile.entries()) {
      // The configuration is restored under its name in the backup, so that `c/d` collides with it.
      const config = join(temporaryFolder("target-"), "inner", "c");
      expect(await rejectionOf(await each, { config }), `case ${at}`).to.equal("BACKUP_DAMAGED");
      expect(readdirSync(dirname(dirname(config)))).to.deep.equal([]);
    }
    const harmless = join(temporaryFolder("bytes-"), "backup");
    writeFileSync(harmless, await forged([{ name: "a/b" }]));
    const { "a/.gitignore": _rules, ...files } = filesIn(dirname(await restoreElsewhere(harmless)));
    expect(files).to.deep.equal({ "relayer.yaml": "x", "a/b": "x" });
  });

  it("throws DATA_TOO_NEW for a newer format or release, and RESTORE_REFUSED for another program's backup", async () => {
    const newer = Buffer.from(bytes);
    newer.writeUInt32BE(bytes.readUInt32BE(8) + 1, 8);
    createHash("sha256").update(newer.subarray(0, 48)).digest().copy(newer, 48, 0, 16);
    expect(await rejectionOf(newer)).to.equal("DATA_TOO_NEW");
    expect(await rejectionOf(await forged([], { version: "100.0.0", program: "future" }))).to.equal("DATA_TOO_NEW");
    expect(await rejectionOf(bytes, { program: "site" })).to.equal("RESTORE_REFUSED");
  });

  it("verifies a backup without writing any files when checkBackup is used", async () => {
    const config = join(temporaryFolder("target-"), "relayer.yaml");
    expect((await checkBackup(file, { ...BACKUP, program: "relayer", config }))[0]).to.contain("5 files");
    expect(existsSync(config)).to.equal(false);
  });
});

describe("Backup: secrets that a restore needs", () => {
  it("fails if a key's password or a secret that the program has created is missing", async () => {
    const { folder, plan } = installation();
    expect(await codeOf(backUp({ ...plan, requiredFiles: [join(folder, "data/lost.key")] }))).to.equal("BACKUP_FAILED");
    rmSync(join(folder, "keys/a.password"));
    expect((await failure(backUp(plan))).message).to.contain("signer.passwordFile");
  });

  it("holds a key in .env, but not the keys of another network's installation in a subfolder", async () => {
    const { folder, plan } = installation();
    const nested = { "mainnet/relayer.yaml": CONFIG, "mainnet/keys/a.json": KEYSTORE };
    write(folder, { ...nested, ".env": `GAS_PRICE=1\nDEPLOYER_KEY=0x${"ab".repeat(32)}\n` });
    const target = temporaryFolder("target-");
    const file = join(temporaryFolder("backup-"), "backup");
    const lines = await createBackup(plan, file, BACKUP);
    await restoreInto(target, file);
    expect([existsSync(join(target, ".env")), existsSync(join(target, "mainnet"))]).to.deep.equal([true, false]);
    expect(lines.join("\n")).to.contain("back it up separately");
  });

  it("finds a key in an environment file however its line is written, and however long the file is", () => {
    const key = "ab".repeat(32);
    const texts = [
      `  DEPLOYER_KEY = "0x${key}"`,
      `\ufeffexport STUDIO_KEY=${key}\r\n`,
      `${"#\n".repeat(12_000)}A_KEY=${key}`,
    ];
    for (const text of texts) {
      const folder = write(temporaryFolder("installed-"), { ".env": text });
      const { files } = findKeys({ folder, data: undefined, keystores: [] }, new Set());
      expect(files).to.deep.equal([join(folder, ".env")]);
    }
  });

  it("names a keystore whose password it lacks, and leaves the restored deployment files to Git", async () => {
    const { folder, plan } = installation((root) => [plainFiles(join(root, "deploy/deployments/bsc.json"))]);
    write(folder, { "keys/owner.json": KEYSTORE, "deploy/deployments/bsc.json": "{}" });
    const file = join(temporaryFolder("backup-"), "backup");
    expect((await createBackup(plan, file, BACKUP)).join("\n")).to.contain("owner.json has no password file");
    const target = temporaryFolder("target-");
    await restoreInto(target, file);
    expect(readdirSync(join(target, "deploy"), { recursive: true })).to.have.lengthOf(2);
  });

  it("fails instead of using the space that is reserved for the program", async () => {
    const file = join(temporaryFolder("backup-"), "backup");
    const manifest = {
      ...BUILD,
      program: "site" as const,
      createdAt: new Date().toISOString(),
      config: "a",
      notes: [],
    };
    const files = Readable.from([{ name: "a", size: 0, bytes: [] }]);
    const writing = writeArchive(file, manifest, files, { ...BACKUP, reservedBytes: Number.MAX_SAFE_INTEGER });
    expect([await codeOf(writing), existsSync(file)]).to.deep.equal(["BACKUP_FAILED", false]);
  });
});
