import { spawn } from "node:child_process";
import { EventEmitter, once } from "node:events";
import { writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { join } from "node:path";
import { connect, type TLSSocket } from "node:tls";
import { expect } from "chai";
import { WebSocket, WebSocketServer } from "ws";
import { stringify } from "yaml";
import { endWithParent } from "../../../devnet/endWithParent";
import { freePort } from "../../../devnet/nodes/nodes";
import { selfSignedCertificate } from "../../../devnet/site/haproxy";
import { Tokens, loadTokenSecret } from "../../../runtime/http/tokens";
import { createLog } from "../../../runtime/log/log";
import type { Clock } from "../../../runtime/ports";
import { startProxy } from "../../../services/proxy/startProxy";
import { edgeSettings } from "../../../services/supervisor/initSite";
import { loadProxyConfig } from "../../../services/supervisor/loadProxyConfig";
import { temporaryFolder } from "../../support/temporaryFolder";
import { LONG_WAIT, until } from "../../support/until";

const HOST = "127.0.0.1";

describe("The reverse proxy's certificate, from the Pebble test authority", () => {
  const folder = temporaryFolder("acme-");
  const cleanups: (() => unknown)[] = [];

  /** Opens a TLS connection without verifying it. Returns undefined if nothing listens. */
  async function handshake(port: number): Promise<TLSSocket | undefined> {
    const socket = connect({ host: HOST, port, rejectUnauthorized: false });
    cleanups.push(() => socket.destroy());
    return once(socket, "secureConnect").then(
      () => socket,
      () => undefined,
    );
  }

  function run(program: string, options: readonly string[]): void {
    const env = { ...process.env, PEBBLE_VA_NOSLEEP: "1", PEBBLE_WFE_NONCEREJECT: "0", PEBBLE_AUTHZREUSE: "100" };
    const child = spawn(program, options, { env, stdio: "ignore" });
    endWithParent(child);
    cleanups.push(() => child.kill("SIGKILL"));
  }

  /** Starts Pebble, with a DNS server that resolves every name to this machine. */
  async function startAuthority(port: number, httpPort: number): Promise<void> {
    const { ca, key } = selfSignedCertificate(folder);
    const dns = `${HOST}:${await freePort()}`;
    const management = `${HOST}:${await freePort()}`;
    const unused = ["-http01", "-https01", "-tlsalpn01", "-defaultIPv6"].flatMap((option) => [option, ""]);
    run("pebble-challtestsrv", ["-dns01", dns, "-management", management, ...unused]);
    const pebble = { listenAddress: `${HOST}:${port}`, certificate: ca, privateKey: key, httpPort };
    writeFileSync(join(folder, "pebble.json"), JSON.stringify({ pebble }));
    run("pebble", ["-config", join(folder, "pebble.json"), "-dnsserver", dns]);
    process.env.LEGO_CA_CERTIFICATES = ca;
    cleanups.push(() => delete process.env.LEGO_CA_CERTIFICATES);
    await until("Pebble accepts connections", async () => (await handshake(port)) !== undefined, LONG_WAIT);
  }

  after(async () => {
    for (const cleanup of cleanups.reverse()) await cleanup();
  });

  it("is obtained after a failed first attempt, and renewed without closing a player's WebSocket", async () => {
    const ports = [];
    for (let count = 0; count < 6; count++) ports.push(await freePort());
    const [port = 0, httpPort = 0, monitorPort, acmePort, authority = 0, sequencerPort] = ports;
    const sequencer = createServer().listen(sequencerPort, HOST);
    new WebSocketServer({ server: sequencer }).on("connection", (socket) =>
      socket.on("message", () => socket.send("")),
    );
    cleanups.push(() => sequencer.close());
    const sender = { keystore: "unused", passwordFile: "unused" };
    const site = {
      ...edgeSettings({ domain: `play.example:${port}`, filesDomain: `files.example:${port}` }),
      chains: [{ name: "bsc", deployment: "unused", rpcUrls: ["https://rpc.example"] }],
      web: { port: 9 },
      sequencer: { sender, port: sequencerPort },
      sponsor: { sender },
      proxy: {
        host: HOST,
        httpPort,
        monitorPort,
        acme: { server: `https://${HOST}:${authority}/dir`, port: acmePort },
      },
    };
    writeFileSync(join(folder, "site.yaml"), stringify(site));
    const config = loadProxyConfig(join(folder, "site.yaml"));

    let now = Date.now();
    const timer = new EventEmitter();
    const sleep: Clock["sleep"] = async (_milliseconds, signal) => {
      setImmediate(() => timer.emit("asleep"));
      await once(timer, "wake", { signal });
    };
    const nextCheck = () => {
      timer.emit("wake");
      return once(timer, "asleep");
    };
    const log = createLog({ operator: "test", level: "silent" }, process.stdout);
    const { address, parts, closables } = await startProxy(config, { now: () => now, monotonic: () => 0, sleep }, log);
    const stopped = new AbortController();
    cleanups.push(...closables.map((each) => () => each.close()), () => stopped.abort());
    for (const part of parts) part(stopped.signal).catch(() => undefined);
    const expiry = async (): Promise<number> =>
      Number(/^proxy_certificate_expiry\S+ (\S+)/m.exec(await (await fetch(`${address}/metrics`)).text())?.[1]);
    const served = async () => (await handshake(port))?.getPeerX509Certificate();

    await once(timer, "asleep");
    expect([await served(), await expiry()]).to.deep.equal([undefined, 0]);
    expect((await fetch(`http://${HOST}:${httpPort}/`, { redirect: "manual" })).status).to.equal(308);

    await startAuthority(authority, httpPort);
    await nextCheck();
    const first = await served();
    expect(first?.subjectAltName?.split(", ")).to.have.members(["DNS:play.example", "DNS:files.example"]);
    expect(await expiry()).to.equal(Date.parse(first?.validTo ?? "") / 1_000);
    await nextCheck();
    expect((await served())?.serialNumber).to.equal(first?.serialNumber);

    const token = new Tokens(loadTokenSecret(config.tokenSecretFile)).issue("seat:1/0", 600);
    const options = { rejectUnauthorized: false, headers: { host: `play.example:${port}` } };
    const seat = new WebSocket(`wss://${HOST}:${port}/rollup/ws?token=${token}`, options);
    cleanups.push(() => seat.terminate());
    await once(seat, "open");
    now = Date.parse(first?.validTo ?? "") - 86_400_000;
    await nextCheck();
    expect((await served())?.serialNumber)
      .to.be.a("string")
      .and.not.equal(first?.serialNumber);
    seat.send("");
    await once(seat, "message");
  });
});
