import { once } from "node:events";
import { readFileSync, rmSync } from "node:fs";
import { createServer, type Server } from "node:net";
import { join } from "node:path";
import { expect } from "chai";
import { parse } from "yaml";
import { projectPath } from "../../../../runtime/installation";
import { playGuestMatch } from "../../../support/processes/guestMatch";
import { npmStart, type NpmStart } from "../../../support/processes/npmStart";

const NAME = "start-order";
const FOLDER = projectPath(".data", NAME);
const PLAYABLE = /(http\S+): turn-based games can be played/;

describe("The order in which npm start starts its parts", function () {
  this.timeout(900_000);
  let network: NpmStart;
  let squatter: Server | undefined;

  beforeEach(() => {
    network = npmStart(["--name", NAME, "--port", "0"]);
  });
  afterEach(async () => {
    await network.stop();
    squatter?.close();
    rmSync(FOLDER, { recursive: true, force: true, maxRetries: 20 });
  });

  it("lets guests play as soon as it says so, and has every part running once it is ready for players", async () => {
    const [, site = ""] = PLAYABLE.exec(await network.waitForLine(PLAYABLE)) ?? [];
    await playGuestMatch(site);

    await network.waitForLine(/ready for players/);
    await network.waitForLine(/relayers: operator-1/);
    expect(readFileSync(join(FOLDER, "environment.sh"), "utf8")).to.include("LOCALHOST_RPC");
    expect((await fetch(`${site}/api/batches/1`)).status).to.equal(200);
  });

  it("stops with the cause if a service fails after games can be played", async () => {
    await network.waitForLine(/site: sequencer bond paid/);
    const { push } = parse(readFileSync(join(FOLDER, "site/site.yaml"), "utf8")) as { push: { port: number } };
    squatter = createServer((socket) => socket.destroy()).listen(push.port, "127.0.0.1");
    await once(squatter, "listening");

    await network.waitForLine(PLAYABLE);
    expect(await network.waitForLine(/The site did not start/)).to.include("push.port");
    expect(await network.exited).to.equal(1);
  });
});
