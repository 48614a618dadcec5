import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { stringify } from "yaml";
import { edgeSettings } from "../../../services/supervisor/initSite";
import { loadProxyConfig } from "../../../services/supervisor/loadProxyConfig";
import { temporaryFolder } from "../../support/temporaryFolder";

const sender = { keystore: "missing.json", passwordFile: "missing" };

describe("The reverse proxy's configuration", () => {
  const folder = temporaryFolder("proxy-");
  const written = edgeSettings({ domain: "Play.example", filesDomain: "files.example" });

  function load(settings: object) {
    const chains = [{ name: "bsc", deployment: "missing.json", rpcUrls: ["https://rpc.example"] }];
    const file = { chains, sequencer: { sender }, sponsor: { sender }, ...settings };
    writeFileSync(join(folder, "site.yaml"), stringify(file));
    return loadProxyConfig(join(folder, "site.yaml"));
  }

  it("follows from what site init writes, without keystores or deployment files", () => {
    const { haproxy, acme, tokenSecretFile, monitor } = load(written);
    expect(haproxy).to.include({ origin: "https://play.example", web: "127.0.0.1:7480", sequencer: "127.0.0.1:7482" });
    expect([haproxy.bind, haproxy.http?.bind].join(" ")).to.match(/:443 .*:80$/);
    expect(acme).to.deep.include({ domains: ["play.example", "files.example"], email: "hostmaster@play.example" });
    expect([acme?.directory, tokenSecretFile]).to.deep.equal(
      ["data/site/proxy", "keys/token-secret"].map((path) => join(folder, path)),
    );
    expect(monitor).to.deep.equal({ host: "127.0.0.1", port: 7_489 });
  });

  it("never routes to a sequencer that is given by its URL, unless the operator names it as their own", () => {
    const remote = { ...written, sequencer: "http://10.0.0.3:7482" };
    expect(load(remote).haproxy.sequencer).to.equal(undefined);
    expect(load({ ...remote, proxy: { sequencer: "10.0.0.3:7482" } }).haproxy.sequencer).to.equal("10.0.0.3:7482");
  });

  it("needs an HTTPS origin, and domains without a scheme or path", () => {
    for (const settings of [{}, { origin: "http://localhost" }]) expect(() => load(settings)).to.throw("origin");
    for (const domain of ["https://play.example", "play.example/a", "--files-domain", ""])
      expect(() => edgeSettings({ domain }), domain).to.throw("--domain");
  });
});
