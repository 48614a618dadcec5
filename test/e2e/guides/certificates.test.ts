import { execFileSync, spawn } from "node:child_process";
import { X509Certificate } from "node:crypto";
import { EventEmitter, once } from "node:events";
import { readFileSync, readdirSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { delimiter, join } from "node:path";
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
import { Haproxy } from "../../../services/proxy/haproxy";
import { HAPROXY_CONFIG } from "../../../services/proxy/proxyConfig";
import { FIRST_PAUSE_MS } from "../../../services/proxy/orderBackoff";
import { startProxy } from "../../../services/proxy/startProxy";
import { edgeSettings } from "../../../services/supervisor/initSite";
import { loadProxyConfig } from "../../../services/supervisor/loadProxyConfig";
import { certificateFindings } from "../../../services/supervisor/doctor/proxyFindings";
import { temporaryFolder } from "../../support/temporaryFolder";
import { LONG_WAIT, until } from "../../support/until";

const HOST = "127.0.0.1";
const MAIN = "play.example";
const FILES = "files.example";
const DAY_MS = 86_400_000;

interface Settings {
  readonly main?: string;
  readonly files?: string;
  readonly acme?: object;
  readonly proxy?: object;
}

describe("The reverse proxy's certificates, from the Pebble test authority", () => {
  const ports = { https: 0, http: 0, monitor: 0, lego: 0, sequencer: 0, dns: 0, management: 0 };
  const afterAll: (() => unknown)[] = [];
  const cleanups: (() => unknown)[] = [];
  let authorityTls: ReturnType<typeof selfSignedCertificate>;
  let staging: string;
  let folder: string;

  /** Opens a TLS connection without verifying it. Returns undefined if nothing listens. */
  async function handshake(port: number, servername?: string): Promise<TLSSocket | undefined> {
    const socket = connect({ host: HOST, port, rejectUnauthorized: false, ...(servername && { servername }) });
    // A proxy that stops resets its connections.
    socket.on("error", () => undefined);
    cleanups.push(() => socket.destroy());
    return once(socket, "secureConnect").then(
      () => socket,
      () => undefined,
    );
  }

  /** Returns the certificate that a browser gets for a domain, unless it is for another domain. */
  async function served(domain: string): Promise<X509Certificate | undefined> {
    const found = (await handshake(ports.https, domain))?.getPeerX509Certificate();
    return found?.checkHost(domain) === undefined ? undefined : found;
  }

  /** Returns the serial number of the certificate that must be served for a domain. */
  async function serialOf(domain: string): Promise<string> {
    const found = await served(domain);
    expect(found, `the certificate of ${domain}`).not.to.equal(undefined);
    return `${found?.serialNumber}`;
  }

  function run(program: string, options: readonly string[]): void {
    const env = { ...process.env, PEBBLE_VA_NOSLEEP: "1", PEBBLE_WFE_NONCEREJECT: "0", PEBBLE_AUTHZREUSE: "0" };
    const child = spawn(program, options, { env, stdio: "ignore" });
    endWithParent(child);
    afterAll.push(() => child.kill("SIGKILL"));
  }

  const directoryAt = (port: number): string => `https://${HOST}:${port}/dir`;

  /** Starts Pebble with a new root certificate, and returns the URL of its ACME directory. */
  async function startAuthority(port: number): Promise<string> {
    const { ca, key } = authorityTls;
    const file = join(temporaryFolder("pebble-"), "pebble.json");
    const pebble = { listenAddress: `${HOST}:${port}`, certificate: ca, privateKey: key, httpPort: ports.http };
    writeFileSync(file, JSON.stringify({ pebble }));
    run("pebble", ["-config", file, "-dnsserver", `${HOST}:${ports.dns}`]);
    await until("Pebble accepts connections", async () => (await handshake(port)) !== undefined, LONG_WAIT);
    return directoryAt(port);
  }

  /** Makes a domain stop resolving, and returns a function that restores it. */
  async function breakDomain(domain: string): Promise<() => Promise<void>> {
    const manage = async (action: string): Promise<void> => {
      const request = { method: "POST", body: JSON.stringify({ host: `${domain}.` }) };
      expect((await fetch(`http://${HOST}:${ports.management}/${action}`, request)).status).to.equal(200);
    };
    const restore = () => manage("clear-servfail");
    await manage("set-servfail");
    cleanups.push(restore);
    return restore;
  }

  /** Starts the proxy in this test's folder, and resolves after its first check of the certificates. */
  async function start({ main = MAIN, files = FILES, acme, proxy }: Settings = {}) {
    const sender = { keystore: "unused", passwordFile: "unused" };
    const site = {
      ...edgeSettings({ domain: `${main}:${ports.https}`, filesDomain: `${files}:${ports.https}` }),
      chains: [{ name: "bsc", deployment: "unused", rpcUrls: ["https://rpc.example"] }],
      web: { port: 9 },
      sequencer: { sender, port: ports.sequencer },
      sponsor: { sender },
      proxy: {
        host: HOST,
        httpPort: ports.http,
        monitorPort: ports.monitor,
        acme: { server: staging, port: ports.lego, ...acme },
        ...proxy,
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
    const errors: string[] = [];
    const log = createLog({ operator: "test", level: "error" }, { write: (line) => void errors.push(line) });
    const { address, parts, closables } = await startProxy(config, { now: () => now, monotonic: () => 0, sleep }, log);
    const stopped = new AbortController();
    const stop = async (): Promise<void> => {
      if (stopped.signal.aborted) return;
      stopped.abort();
      for (const { close } of closables) await close();
    };
    cleanups.push(stop);
    for (const part of parts) part(stopped.signal).catch(() => undefined);
    await once(timer, "asleep");

    const metrics = async () => (await fetch(`${address}/metrics`)).text();
    const nextCheck = async (): Promise<void> => {
      now += FIRST_PAUSE_MS;
      timer.emit("wake");
      await once(timer, "asleep");
    };
    return {
      config,
      errors,
      stop,
      nextCheck,
      /** Runs the next check one day before a domain's certificate expires. */
      async checkBeforeExpiry(domain: string): Promise<void> {
        now = Date.parse((await served(domain))?.validTo ?? "") - DAY_MS;
        await nextCheck();
      },
      async expiry(domain: string): Promise<number> {
        return Number(new RegExp(`^proxy_certificate_expiry\\S+"${domain}"} (\\S+)`, "m").exec(await metrics())?.[1]);
      },
      /** Returns the result of `doctor` for each domain. */
      verdicts: async () => certificateFindings(config, await metrics(), Date.now()).map(({ ok }) => ok),
    };
  }

  /** Creates an operator's own certificate. */
  function own(...domains: string[]) {
    const { certificate: path, ca, key } = selfSignedCertificate(temporaryFolder("own-"), domains);
    const pem = readFileSync(path, "utf8");
    return { path, pem, ca, key, serial: new X509Certificate(pem).serialNumber };
  }

  /** Puts a program on the PATH that reports the version of lego 5. */
  function installLego5(): void {
    const programs = temporaryFolder("programs-");
    writeFileSync(join(programs, "lego"), '#!/bin/sh\necho "lego version 5.3.1 linux/amd64"\n', { mode: 0o755 });
    const { PATH } = process.env;
    process.env.PATH = `${programs}${delimiter}${PATH}`;
    cleanups.push(() => Object.assign(process.env, { PATH }));
  }

  const refusal = (settings?: Settings) => start(settings).catch((error: unknown) => error);

  before(async () => {
    for (const name of Object.keys(ports) as (keyof typeof ports)[]) ports[name] = await freePort();
    authorityTls = selfSignedCertificate(temporaryFolder("authority-"));
    process.env.LEGO_CA_CERTIFICATES = authorityTls.ca;
    afterAll.push(() => delete process.env.LEGO_CA_CERTIFICATES);
    // This DNS server resolves every name to this machine.
    const unused = ["-http01", "-https01", "-tlsalpn01", "-defaultIPv6"].flatMap((option) => [option, ""]);
    const management = `${HOST}:${ports.management}`;
    run("pebble-challtestsrv", ["-dns01", `${HOST}:${ports.dns}`, "-management", management, ...unused]);
    const isListening = () => fetch(`http://${management}`).then(Boolean, () => false);
    await until("the DNS server has started", isListening, LONG_WAIT);
    staging = await startAuthority(await freePort());
  });

  beforeEach(() => {
    folder = temporaryFolder("acme-");
  });

  afterEach(async () => {
    for (const cleanup of cleanups.splice(0).reverse()) await cleanup();
  });

  after(async () => {
    for (const cleanup of afterAll.reverse()) await cleanup();
  });

  it("are obtained after a failed first attempt, and renewed without closing a player's WebSocket", async () => {
    const sequencer = createServer().listen(ports.sequencer, HOST);
    new WebSocketServer({ server: sequencer }).on("connection", (socket) =>
      socket.on("message", () => socket.send("")),
    );
    cleanups.push(() => sequencer.close());
    const authority = await freePort();
    const proxy = await start({ acme: { server: directoryAt(authority) } });
    expect(await handshake(ports.https)).to.equal(undefined);
    expect(await proxy.expiry(MAIN)).to.equal(0);
    expect((await fetch(`http://${HOST}:${ports.http}/`, { redirect: "manual" })).status).to.equal(308);

    await startAuthority(authority);
    await proxy.nextCheck();
    for (const domain of [MAIN, FILES]) {
      const found = await served(domain);
      expect(found?.subjectAltName).to.equal(`DNS:${domain}`);
      expect(await proxy.expiry(domain)).to.equal(Date.parse(found?.validTo ?? "") / 1_000);
    }
    const first = [await serialOf(MAIN), await serialOf(FILES)];
    await proxy.nextCheck();
    expect([await serialOf(MAIN), await serialOf(FILES)]).to.deep.equal(first);

    const token = new Tokens(loadTokenSecret(proxy.config.tokenSecretFile)).issue("seat:1/0", 600);
    const options = { rejectUnauthorized: false, headers: { host: `${MAIN}:${ports.https}` } };
    const seat = new WebSocket(`wss://${HOST}:${ports.https}/rollup/ws?token=${token}`, options);
    cleanups.push(() => seat.terminate());
    await once(seat, "open");
    await proxy.checkBeforeExpiry(MAIN);
    for (const domain of [MAIN, FILES]) expect(first).not.to.include(await serialOf(domain));
    seat.send("");
    await once(seat, "message");
  });

  for (const [dead, alive] of [
    [FILES, MAIN],
    [MAIN, FILES],
  ] as const) {
    it(`are issued and renewed for ${alive} while ${dead} does not resolve`, async () => {
      const restore = await breakDomain(dead);
      const proxy = await start();
      expect(await served(alive)).not.to.equal(undefined);
      expect(await served(dead)).to.equal(undefined);
      expect(await proxy.expiry(dead)).to.equal(0);
      expect(await proxy.verdicts()).to.deep.equal([alive === MAIN, alive === FILES]);
      expect(proxy.errors.map((line) => (JSON.parse(line) as { domain: string }).domain)).to.deep.equal([dead]);

      await restore();
      await proxy.nextCheck();
      expect(await proxy.verdicts()).to.deep.equal([true, true]);
      const ofAlive = await serialOf(alive);
      const ofDead = await serialOf(dead);

      await breakDomain(dead);
      await proxy.checkBeforeExpiry(alive);
      expect(await serialOf(alive)).not.to.equal(ofAlive);
      expect(await serialOf(dead)).to.equal(ofDead);
    });
  }

  it("are not ordered again by a proxy that restarts after a failure", async () => {
    const restore = await breakDomain(FILES);
    await (await start()).stop();
    await restore();
    const proxy = await start();
    expect(await proxy.verdicts()).to.deep.equal([true, false]);
    await proxy.nextCheck();
    expect(await proxy.verdicts()).to.deep.equal([true, true]);
  });

  it("come only from the new authority after proxy.acme.server has changed", async () => {
    const before = await start();
    const stagingIssuer = (await served(MAIN))?.issuer;
    await before.stop();
    const production = await startAuthority(await freePort());
    await breakDomain(FILES);
    await start({ acme: { server: production } });
    expect((await served(MAIN))?.issuer)
      .to.be.a("string")
      .and.not.equal(stagingIssuer);
    expect(await served(FILES)).to.equal(undefined);
  });

  it("follow a changed domain, contact address or source at the next start, and are otherwise kept", async () => {
    let proxy = await start();
    const restart = async (settings: Settings): Promise<void> => {
      await proxy.stop();
      proxy = await start(settings);
    };
    const first = await serialOf(MAIN);
    await restart({ files: "other.example" });
    expect(await serialOf(MAIN)).to.equal(first);
    expect(await served("other.example")).not.to.equal(undefined);
    expect(await served(FILES)).to.equal(undefined);

    const supplied = own(MAIN, FILES);
    await restart({ proxy: { certificate: supplied.path } });
    expect([await serialOf(MAIN), await serialOf(FILES)]).to.deep.equal([supplied.serial, supplied.serial]);
    await restart({ proxy: { filesCertificate: supplied.path } });
    expect([await serialOf(MAIN), await serialOf(FILES)]).to.deep.equal([first, supplied.serial]);

    await restart({ acme: { email: "new@mail.example" }, proxy: { filesCertificate: supplied.path } });
    expect(await serialOf(MAIN)).not.to.equal(first);
    const stored = readdirSync(proxy.config.acme.directory, { recursive: true, encoding: "utf8" });
    expect(stored.filter((path) => path.endsWith("new@mail.example/account.json"))).to.have.length(1);
  });

  it("are obtained again if a stored one is damaged", async () => {
    const proxy = await start({ proxy: { filesCertificate: own(FILES).path } });
    const first = await serialOf(MAIN);
    await proxy.stop();
    const { directory } = proxy.config.acme;
    const stored = readdirSync(directory, { recursive: true, encoding: "utf8" });
    writeFileSync(join(directory, `${stored.find((path) => path.endsWith(".pem"))}`), "");
    await start({ proxy: { filesCertificate: own(FILES).path } });
    expect(await serialOf(MAIN)).not.to.equal(first);
  });

  it("follow the operator's files, of which an unusable one affects neither the other domain nor the served one", async () => {
    const main = own(MAIN);
    const files = own(FILES);
    const weak = join(folder, "weak.pem");
    const request = `req -x509 -newkey rsa:1024 -nodes -subj /CN=${FILES} -keyout - -out -`.split(" ");
    writeFileSync(weak, execFileSync("openssl", request, { stdio: "pipe" }));
    const unusable = {
      "key too small": readFileSync(weak, "utf8"),
      "no private key": readFileSync(files.ca, "utf8"),
      "belongs to another certificate": readFileSync(files.ca, "utf8") + readFileSync(main.key, "utf8"),
      "valid only for DNS:old.example": own("old.example").pem,
    };
    const settings = { proxy: { certificate: main.path, filesCertificate: files.path } };
    for (const [reason, pem] of Object.entries(unusable)) {
      writeFileSync(files.path, pem);
      const proxy = await start(settings);
      expect(await proxy.verdicts(), reason).to.deep.equal([true, false]);
      expect(proxy.errors.join()).to.contain("proxy.filesCertificate").and.to.contain(reason);
      await proxy.stop();
    }

    const proxy = await start(settings);
    writeFileSync(main.path, "");
    writeFileSync(files.path, files.pem);
    await proxy.nextCheck();
    expect([await serialOf(MAIN), await serialOf(FILES)]).to.deep.equal([main.serial, files.serial]);
  });

  it("can be replaced for one domain after HAProxy has rejected another domain's", async () => {
    const haproxy = await Haproxy.start({
      configFile: HAPROXY_CONFIG,
      bind: `${HOST}:${ports.https}`,
      origin: `https://${MAIN}`,
      tokenSecret: "secret",
      webServers: [`${HOST}:9`],
      certificates: [MAIN, FILES].map((domain) => ({ domain, pem: own(domain).pem })),
    });
    cleanups.push(() => haproxy.stop());
    const withoutKey = readFileSync(own(FILES).ca, "utf8");
    const rejected = await haproxy.replaceCertificate(FILES, withoutKey).catch((error: unknown) => error);
    expect(rejected).to.have.property("code", "CONFIG_INVALID");
    const next = own(MAIN);
    await haproxy.replaceCertificate(MAIN, next.pem);
    expect(await serialOf(MAIN)).to.equal(next.serial);
  });

  it("stop the proxy's start if the operator's file fits neither domain, or if its configuration is outdated", async () => {
    expect(await refusal({ proxy: { certificate: own("old.example").path } }))
      .to.have.property("message")
      .that.contains("proxy.certificate");
    const haproxyConfig = join(folder, "haproxy.cfg");
    writeFileSync(haproxyConfig, readFileSync(HAPROXY_CONFIG, "utf8").replaceAll("CERTIFICATES", "CERTIFICATE"));
    expect(await refusal({ proxy: { certificate: own(MAIN).path, haproxyConfig } }))
      .to.have.property("message")
      .that.contains("proxy.haproxyConfig");
  });

  it("stay in use after an upgrade to lego 5, which is logged at once and stops only a first start", async () => {
    await (await start()).stop();
    installLego5();
    const proxy = await start();
    expect(await proxy.verdicts()).to.deep.equal([true, true]);
    expect(proxy.errors.join()).to.contain("lego 4 is required");
    await proxy.stop();
    folder = temporaryFolder("acme-");
    expect(await refusal()).to.have.property("code", "PROGRAM_UNSUPPORTED");
  });
});
