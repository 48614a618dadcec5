import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { request } from "node:http";
import { createSecureServer } from "node:http2";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { promisify } from "node:util";
import { freePort } from "../../../devnet/nodes/nodes";
import type { FileAvailability } from "../../../protocol/api/fileServerApi";
import { fileIdOf } from "../../../protocol/files/blocks";
import { createSeeder } from "../../../services/files/torrent/seeder";
import { BOB, FileServerScene, signal } from "../../support/fileServerScene";
import { temporaryFolder } from "../../support/temporaryFolder";

// Lets aria2 and Kubo download a file through a site, on loopback. It needs `aria2c`, `ipfs` and `openssl`.

const FILE = Buffer.alloc(2_500_000, "abcdefg");
const { cid } = fileIdOf(FILE);
const folder = temporaryFolder("judges-");
const town = new FileServerScene();
const env = { ...process.env, IPFS_PATH: join(folder, "ipfs"), IPFS_TELEMETRY: "off" };
const run = async (program: string, line: string): Promise<Buffer> =>
  (
    await promisify(execFile)(program, line.split(" "), {
      env,
      cwd: folder,
      encoding: "buffer",
      maxBuffer: 2 ** 24,
      timeout: 60_000,
    })
  ).stdout;

function judge(name: string, bytes: Buffer): void {
  console.log(`${name}: ${FILE.equals(bytes) ? "the same bytes" : "other bytes"}`);
  if (!FILE.equals(bytes)) process.exitCode = 1;
}

async function byAria2(name: string, source: string): Promise<void> {
  await run(
    "aria2c",
    `-d ${name} --seed-time=0 --enable-dht=false --follow-torrent=mem --no-proxy=127.0.0.1 --interface=127.0.0.1 ${source}`,
  );
  judge(`aria2, ${name}`, readFileSync(join(folder, name, cid)));
}

/** Kubo retrieves only by HTTP/2 with TLS, which a site's proxy speaks, and from providers that a router names. */
async function byKubo(url: string): Promise<void> {
  await run(
    "openssl",
    "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=localhost -keyout key -out cert",
  );
  const [key, cert] = ["key", "cert"].map((name) => readFileSync(join(folder, name)));
  const proxy = createSecureServer({ key, cert }, (asked, response) =>
    request(url + asked.url, { method: asked.method }, (given) => {
      const { connection: _connection, "keep-alive": _alive, "transfer-encoding": _chunks, ...headers } = given.headers;
      given.pipe(response.writeHead(given.statusCode ?? 502, headers));
    }).end(),
  ).unref();
  await once(proxy.listen(0, "127.0.0.1"), "listening");
  const provider = {
    Schema: "peer",
    ID: "12D3KooWCjfPiojcCUmv78Wd1NJzi4Mraj1moxigp7AfQVQvGLwH",
    Protocols: ["transport-ipfs-gateway-http"],
    Addrs: [`/ip4/127.0.0.1/tcp/${(proxy.address() as AddressInfo).port}/tls/http`],
  };
  const router = await town.serve((_asked, response) =>
    response
      .writeHead(200, { "content-type": "application/json" })
      .end(JSON.stringify({ Providers: [provider], Peers: [] })),
  );
  await run("ipfs", "init --profile=test,unixfs-v1-2025");
  const path = join(env.IPFS_PATH, "config");
  const changed = {
    HTTPRetrieval: { Enabled: true, TLSInsecureSkipVerify: true },
    Provide: { Enabled: false },
    Routing: { Type: "delegated", DelegatedRouters: [router] },
  };
  writeFileSync(path, JSON.stringify({ ...JSON.parse(readFileSync(path, "utf8")), ...changed }));
  const daemon = spawn("ipfs", ["daemon"], { env, stdio: ["ignore", "pipe", "inherit"], timeout: 90_000 });
  try {
    await new Promise((ready, failed) =>
      daemon.once("exit", failed).stdout.on("data", (text) => `${text}`.includes("is ready") && ready(0)),
    );
    judge(`${await run("ipfs", "version")}`.trim(), await run("ipfs", `cat --timeout=30s ${cid}`));
  } finally {
    daemon.kill("SIGKILL");
  }
}

async function main(): Promise<void> {
  const seeding = { address: "127.0.0.1", host: "127.0.0.1", port: await freePort() };
  const { host, url, put } = await town.start({ seeding });
  town.list(BOB, FILE);
  await put([FILE], { account: BOB });
  await host.seed(signal);
  await byAria2("web-seed", `${url}/torrents/${cid}`);
  const seeder = createSeeder(host);
  await once(seeder.server.listen(seeding.port, seeding.host), "listening");
  const { magnet } = (await (await fetch(`${url}/files/${cid}/servers`)).json()) as FileAvailability;
  console.log(magnet);
  await byAria2("magnet-link", `${magnet}`).finally(() => seeder.close());
  await byKubo(url);
}

void main().finally(() => town.stop());
