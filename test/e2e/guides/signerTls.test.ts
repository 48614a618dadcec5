import { execFileSync } from "node:child_process";
import { X509Certificate } from "node:crypto";
import { once } from "node:events";
import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { connect, type AddressInfo, type Socket } from "node:net";
import { join } from "node:path";
import { createServer, type TlsOptions } from "node:tls";
import { expect } from "chai";
import { Wallet, id } from "ethers";
import hre from "hardhat";
import { stringify } from "yaml";
import { transactionFinding, typedDataFinding } from "../../../relayer/app/doctor/remoteKeyFindings";
import { parseConfig } from "../../../relayer/app/loadConfig";
import { portableConfig } from "../../../runtime/backup/portableConfig";
import type { RemoteKeySource, SignerTlsFiles } from "../../../runtime/config/keystore";
import { RemoteKey } from "../../../runtime/signers/remoteKey";
import { accountsOf } from "../../../tasks/signers/accounts";
import { writeDeploymentFile } from "../../support/deploymentFile";
import type { Listening } from "../../support/endpoints/loopback";
import { startSignerStub } from "../../support/scenes/signerStub";
import { temporaryFolder } from "../../support/temporaryFolder";
import { errorMessageOf } from "../../tasks/support";

const GUIDE = join(__dirname, "../../../docs/guides/operate/remote-signers.md");
const WALLET = new Wallet(id("a key behind TLS"));
const { signal } = new AbortController();

describe("A remote signer that requires a client certificate", () => {
  const folder = temporaryFolder("signer-tls-");
  const at = (name: string): string => join(folder, name);
  const read = (name: string): string => readFileSync(at(name), "utf8");
  const shell = (script: string) =>
    execFileSync("sh", ["-ec", script], {
      cwd: folder,
      env: { ...process.env, SIGNER_IP: "127.0.0.1" },
      stdio: "pipe",
    });
  const filesOf = (client: string, caFile = "keys/web3signer.crt") => ({
    caFile: at(caFile),
    certificateFile: at(`${client}.crt`),
    keyFile: at(`${client}.key`),
  });
  const cleanups: (() => unknown)[] = [];
  let stub: Listening;
  let rpc: string;

  /** Serves the signer over TLS, by default with the guide's certificate and only to the guide's client. */
  async function serve(options: TlsOptions = {}): Promise<string> {
    const own = { pfx: readFileSync(at("web3signer.p12")), passphrase: read("web3signer.password").trim() };
    const clients = { requestCert: true, ca: read("keys/client.crt") };
    const server = createServer({ ...(options.cert === undefined && own), ...clients, ...options }, (socket) => {
      const inner = connect(Number(new URL(stub.url).port), "127.0.0.1").on("error", () => socket.destroy());
      socket.on("error", () => inner.destroy());
      socket.pipe(inner).pipe(socket);
    });
    server.on("connection", (socket: Socket) => cleanups.push(() => socket.destroy()));
    await once(server.listen(0, "127.0.0.1"), "listening");
    cleanups.push(() => server.close());
    return `https://127.0.0.1:${(server.address() as AddressInfo).port}`;
  }

  const sourceOf = (tls?: SignerTlsFiles, url = rpc) => ({ rpc: url, address: WALLET.address, timeoutMs: 60_000, tls });
  const doctor = (source: RemoteKeySource) => typedDataFinding("signer", source, "validator", signal);

  /** Returns the reason why `doctor` fails, which must not be OpenSSL's own message. */
  async function failureOf(tls?: SignerTlsFiles, url = rpc): Promise<string> {
    const { ok, detail } = await doctor(sourceOf(tls, url));
    expect(ok).to.equal(false);
    expect(detail).not.to.match(/SSL routines|openssl|PRIVATE KEY/);
    return detail;
  }

  before(async () => {
    mkdirSync(at("keys"));
    for (const [, script = ""] of readFileSync(GUIDE, "utf8").matchAll(/```sh\n(\s*openssl [^`]*)```/g)) shell(script);
    copyFileSync(at("web3signer.crt"), at("keys/web3signer.crt"));
    const create = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 10";
    const issue = "-CA authority.crt -CAkey authority.key -addext subjectAltName=IP:127.0.0.1";
    shell(`
      for name in stranger authority; do ${create} -subj /CN=$name -keyout $name.key -out $name.crt; done
      for name in issued server; do ${create} ${issue} -subj /CN=$name -keyout $name.key -out $name.crt; done
      openssl pkey -in keys/client.key -aes256 -passout pass:secret -out encrypted.key
    `);
    stub = await startSignerStub(WALLET, "web3signer");
    rpc = await serve();
  });

  after(async () => {
    for (const cleanup of cleanups) cleanup();
    await stub?.stop();
  });

  it("signs with the guide's certificates, which a configuration file names by relative paths and a backup includes", async () => {
    const tls = { caFile: "keys/web3signer.crt", certificateFile: "keys/client.crt", keyFile: "keys/client.key" };
    const file = stringify({
      operator: "test",
      chains: [31_337, 31_338].map((chainId) => ({
        name: `chain-${chainId}`,
        deployment: writeDeploymentFile(chainId),
        rpcUrls: ["http://127.0.0.1:8545"],
      })),
      lanes: [["chain-31337", "chain-31338"]],
      sender: { rpc: { 31337: rpc, 31338: rpc }, address: WALLET.address, tls },
    });
    writeFileSync(at("relayer.yaml"), file);
    const source = parseConfig(file, folder, {}).sender as RemoteKeySource;
    const needs = { chainIds: [31_337n], hasBlobs: false };
    for (const finding of [await doctor(source), await transactionFinding("sender", source, needs, signal)]) {
      expect(finding, finding.detail).to.include({ ok: true }).and.not.to.have.property("isWarning");
    }
    const inputs = portableConfig(at("relayer.yaml")).inputs.map(({ path }) => path);
    expect(inputs).to.include.members(Object.values(tls).map(at));
    const { fingerprint256 } = new X509Certificate(read("keys/client.crt"));
    expect(read("known-clients.txt")).to.equal(`gamenet ${fingerprint256}\n`);
  });

  it("accepts certificates from a private authority, and makes doctor warn if the client's expires soon", async () => {
    const url = await serve({ cert: read("server.crt"), key: read("server.key"), ca: read("authority.crt") });
    expect(await doctor(sourceOf(filesOf("issued", "authority.crt"), url))).to.include({ ok: true, isWarning: true });
  });

  for (const maxVersion of ["TLSv1.2", "TLSv1.3"] as const) {
    it(`names the settings if no client certificate is set, even after another key has connected, with ${maxVersion}`, async () => {
      const url = await serve({ maxVersion });
      await new RemoteKey(sourceOf(filesOf("keys/client"), url)).requireListed(signal);
      expect(await failureOf({ caFile: at("web3signer.crt") }, url)).to.contain("tls.certificateFile and tls.keyFile");
    });

    it(`shows the fingerprint of a client certificate that the signer does not know, with ${maxVersion}`, async () => {
      const { fingerprint256 } = new X509Certificate(read("stranger.crt"));
      expect(await failureOf(filesOf("stranger"), await serve({ maxVersion }))).to.contain(fingerprint256);
    });
  }

  it("refuses a signer whose certificate is from another authority or for another host, or that has no TLS", async () => {
    const files = filesOf("keys/client");
    expect(await failureOf({ ...files, caFile: undefined })).to.contain("tls.caFile");
    expect(await failureOf({ ...files, caFile: at("authority.crt") })).to.contain("tls.caFile");
    const unnamed = await serve({ cert: read("stranger.crt"), key: read("stranger.key") });
    expect(await failureOf({ ...files, caFile: at("stranger.crt") }, unnamed)).to.contain("subjectAltName");
    expect(await failureOf(files, stub.url.replace("http:", "https:"))).to.contain("does not use TLS");
  });

  it("names the setting whose file is missing, encrypted, not PEM or for another certificate", async () => {
    for (const [setting, file] of [
      ["caFile", "missing.crt"],
      ["caFile", "keys/client.key"],
      ["certificateFile", "web3signer.p12"],
      ["keyFile", "encrypted.key"],
      ["keyFile", "stranger.key"],
    ] as const) {
      expect(await failureOf({ ...filesOf("keys/client"), [setting]: at(file) })).to.contain(
        `tls.${setting}: ${at(file)}`,
      );
    }
  });

  it("serves the Hardhat tasks, whose errors name the environment variables", async () => {
    const { caFile, certificateFile, keyFile } = filesOf("keys/client");
    const accounts = (more: object) => accountsOf(hre, true, 31_337n, { SIGNER_RPC: rpc, ...more });
    const trusting = { SIGNER_TLS_CA_FILE: caFile };
    const withoutKey = { ...trusting, SIGNER_TLS_CERTIFICATE_FILE: certificateFile };
    const [account] = await accounts({ ...withoutKey, SIGNER_TLS_KEY_FILE: keyFile });
    expect(account?.address).to.equal(WALLET.address);
    expect(await errorMessageOf(accounts({}))).to.contain("SIGNER_TLS_CA_FILE");
    expect(await errorMessageOf(accounts(trusting))).to.contain("SIGNER_TLS_CERTIFICATE_FILE");
    expect(await errorMessageOf(accounts(withoutKey))).to.contain("SIGNER_TLS_KEY_FILE");
  });
});
