import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import type { IncomingMessage } from "node:http";
import { get } from "node:https";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { expect } from "chai";
import { stringify } from "yaml";
import { freePort } from "../../../devnet/nodes/nodes";
import { selfSignedCertificate } from "../../../devnet/site/haproxy";
import { Tokens, loadTokenSecret } from "../../../runtime/http/tokens";
import type { Closable } from "../../../runtime/lifecycle";
import { createLog } from "../../../runtime/log/log";
import { systemClock } from "../../../runtime/systemClock";
import { startProxy } from "../../../services/proxy/startProxy";
import { loadProxyConfig } from "../../../services/supervisor/loadProxyConfig";
import { listen } from "../../support/endpoints/loopback";
import { temporaryFolder } from "../../support/temporaryFolder";

describe("A spare load balancer", () => {
  const closables: Closable[] = [];
  const closeAll = () => Promise.all(closables.splice(0).map((each) => each.close()));
  after(closeAll);

  it("serves the same origin, certificate and seat tokens from the same file once it has the public address", async () => {
    const folder = temporaryFolder("spare-");
    const { certificate, ca } = selfSignedCertificate(folder);
    const sequencer = await listen(({ headers }, response) => void response.end(headers.authorization));
    const origin = `https://localhost:${await freePort()}`;
    const sender = { keystore: "unused" };
    const site = {
      origin,
      tokenSecretFile: "token-secret",
      machines: [
        { address: "127.0.0.1", roles: ["web", "sequencer"] },
        { address: "127.0.0.2", roles: ["proxy"] },
        { address: "127.0.0.3", roles: ["proxy"] },
      ],
      chains: [{ name: "bsc", deployment: "unused", rpcUrls: ["https://rpc.example"] }],
      web: { port: 9 },
      sequencer: { sender, port: Number(new URL(sequencer.url).port) },
      sponsor: { sender },
      proxy: { host: "127.0.0.1", httpPort: await freePort(), monitorPort: await freePort(), certificate },
    };
    writeFileSync(join(folder, "site.yaml"), stringify(site));
    const token = new Tokens(loadTokenSecret(join(folder, "token-secret"))).issue("seat:1/0", 600);
    const log = createLog({ operator: "test", level: "silent" }, process.stdout);

    try {
      for (const SITE_MACHINE of ["127.0.0.2", "127.0.0.3"]) {
        const config = loadProxyConfig(join(folder, "site.yaml"), { SITE_MACHINE });
        closables.push(...(await startProxy(config, systemClock, log)).closables);
        // Only the queue for seats copies a token from the URL to this header.
        const request = get(`${origin}/rollup?token=${token}`, { ca: readFileSync(ca), agent: false, family: 4 });
        const [response] = (await once(request, "response")) as [IncomingMessage];
        expect(await text(response), SITE_MACHINE).to.equal(`Bearer ${token}`);
        await closeAll();
      }
    } finally {
      await sequencer.stop();
    }
  });
});
