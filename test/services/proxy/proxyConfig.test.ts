import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { stringify } from "yaml";
import { expandServers } from "../../../services/proxy/haproxyConfig";
import { requireOnePort } from "../../../services/proxy/startProxy";
import { edgeSettings } from "../../../services/supervisor/initSite";
import { loadProxyConfig } from "../../../services/supervisor/loadProxyConfig";
import { temporaryFolder } from "../../support/temporaryFolder";

const sender = { keystore: "missing.json", passwordFile: "missing" };

describe("loadProxyConfig", () => {
  const folder = temporaryFolder("proxy-");
  const written = edgeSettings({ domain: "Play.example", filesDomain: "files.example" });

  function load(settings: object, env = {}) {
    const chains = [{ name: "bsc", deployment: "missing.json", rpcUrls: ["https://rpc.example"] }];
    const file = { chains, sequencer: { sender }, sponsor: { sender }, ...settings };
    writeFileSync(join(folder, "site.yaml"), stringify(file));
    return loadProxyConfig(join(folder, "site.yaml"), env);
  }

  it("derives the proxy settings from the output of site init, without reading keystores or deployment files", () => {
    const { haproxy, acme, domains, tokenSecretFile, monitor } = load(written);
    expect(haproxy).to.include({ origin: "https://play.example", leader: undefined });
    expect(haproxy).to.deep.include({ webServers: ["127.0.0.1:7480"], sequencers: ["127.0.0.1:7482"] });
    expect([haproxy.bind, haproxy.http?.bind].join(" ")).to.match(/:443 .*:80$/);
    expect(domains).to.deep.equal(["play.example", "files.example"].map((domain) => ({ domain, own: undefined })));
    expect(acme.email).to.equal("hostmaster@play.example");
    expect([acme.directory, tokenSecretFile]).to.deep.equal(
      ["data/site/proxy", "keys/token-secret"].map((path) => join(folder, path)),
    );
    expect(monitor).to.deep.equal({ host: "127.0.0.1", port: 7_489 });
  });

  it("uses proxy.certificate for the files origin too, unless proxy.filesCertificate is set", () => {
    const pathsWith = (proxy: object) => load({ ...written, proxy }).domains.map(({ own }) => own?.path);
    const [main, files] = ["main.pem", "files.pem"].map((name) => join(folder, name));
    expect(pathsWith({ certificate: "main.pem" })).to.deep.equal([main, main]);
    expect(pathsWith({ certificate: "main.pem", filesCertificate: "files.pem" })).to.deep.equal([main, files]);
    expect(pathsWith({ filesCertificate: "files.pem" })).to.deep.equal([undefined, files]);
    const withoutFiles = { origin: "https://play.example", proxy: { filesCertificate: "files.pem" } };
    expect(() => load(withoutFiles)).to.throw("proxy.filesCertificate");
  });

  it("yields settings that the proxy rejects if the origins' ports differ, unless there is a front proxy", () => {
    const starting = (settings: object) => () => requireOnePort(load({ ...written, ...settings }).haproxy);
    const origin = "https://play.example:8443";
    const filesOrigin = "https://files.example:8443";
    expect(starting({ filesOrigin })).to.throw("on port 443");
    expect(starting({ origin })).to.throw("on port 8443");
    expect(starting({ origin, filesOrigin })).not.to.throw();
    expect(starting({ filesOrigin, proxy: { front: { addresses: ["192.0.2.1"] } } })).not.to.throw();
  });

  it("adds no proxy route for a sequencer that is configured as a URL", () => {
    expect(load({ ...written, sequencer: "http://10.0.0.3:7482" }).haproxy.sequencers).to.deep.equal([]);
  });

  it("lists the servers of all machines, and opens public ports only on a machine with the proxy role", () => {
    const machines = [
      { address: "10.0.0.1", roles: ["proxy", "web"] },
      { address: "10.0.0.2", roles: ["web", "sequencer"] },
      { address: "fd00::3", roles: ["sequencer"] },
    ];
    const [outer, inner] = ["10.0.0.1", "10.0.0.2"].map((SITE_MACHINE) =>
      load({ ...written, machines }, { SITE_MACHINE }),
    );
    for (const each of [outer, inner]) {
      expect(each?.haproxy).to.deep.include({
        webServers: ["10.0.0.1:7480", "10.0.0.2:7480"],
        referees: ["10.0.0.1:7494", "10.0.0.2:7494"],
        sequencers: ["10.0.0.2:7482", "[fd00::3]:7482"],
        leader: "127.0.0.1:7492",
      });
    }
    const publicParts = (each: typeof inner) => [each?.haproxy.bind, each?.haproxy.http, each?.domains[0]];
    expect(publicParts(outer)).not.to.include(undefined);
    expect(publicParts(inner)).to.deep.equal(Array(3).fill(undefined));
  });

  it("passes the front proxies on, with X-Forwarded-For as the default header", () => {
    const addresses = ["198.51.100.0/24", "2001:db8::/32", "192.0.2.1"];
    const { haproxy } = load({ ...written, proxy: { front: { addresses } } });
    expect(haproxy.front).to.deep.equal({ addresses, header: "X-Forwarded-For" });
  });

  it("rejects front proxies without addresses, with a catch-all range or a host name, or with an unusable header", () => {
    const addresses = ["192.0.2.1"];
    for (const front of [
      {},
      { addresses: [] },
      { addresses: ["0.0.0.0/0"] },
      { addresses: ["cdn.example"] },
      { addresses, header: "Forwarded" },
      { addresses, header: "a) if TRUE" },
    ]) {
      expect(() => load({ ...written, proxy: { front } }), JSON.stringify(front)).to.throw("proxy.front.");
    }
  });

  it("rejects front proxies if the operator's copy of the HAProxy configuration would ignore them", () => {
    const { haproxy } = load({ ...written, proxy: { front: { addresses: ["192.0.2.1"] } } });
    expect(() => expandServers("frontend public", { ...haproxy, tokenSecret: "" })).to.throw("proxy.haproxyConfig");
  });

  it("requires an HTTPS origin, and domains without a scheme or path", () => {
    for (const settings of [{}, { origin: "http://localhost" }]) expect(() => load(settings)).to.throw("origin");
    for (const domain of ["https://play.example", "play.example/a", "--files-domain", ""]) {
      expect(() => edgeSettings({ domain }), domain).to.throw("--domain");
    }
  });
});
