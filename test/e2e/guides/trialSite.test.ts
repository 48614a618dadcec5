import { join } from "node:path";
import { expect } from "chai";
import { Wallet } from "ethers";
import type { Browser } from "playwright-core";
import type { Terminal } from "../../support/processes/terminal";
import { TrialUser } from "../../support/processes/trial";
import { SLOW, withdraw } from "../browser/holder";
import { newPerson, startBrowser } from "../browser/person";
import { meet, playDice } from "../browser/table";

describe("npm run trial -- --site", () => {
  let user: TrialUser;
  let browser: Browser;
  let trial: Terminal;
  before(async () => {
    browser = await startBrowser();
    user = await TrialUser.start();
    await user.deploy();
    trial = await user.startTrial("--site");
  });
  after(async () => {
    await browser.close();
    await user.stop();
  });

  it("serves a site where two new players finish a wager and one withdraws, within the trial's 0.05 tBNB", async () => {
    const [, origin = ""] = /Open (\S+) to play/.exec(trial.output) ?? [];
    const ada = await newPerson(browser, origin, "phone");
    const bob = await newPerson(browser, origin);
    await meet(ada.page, bob.page, "liars-dice");
    await playDice([ada.page, bob.page]);
    await ada.page.getByText(/^You wagered/).waitFor();

    const receiver = Wallet.createRandom().address;
    const [, promised] = await withdraw(ada.page, receiver);
    await ada.page.getByText("Paid", { exact: true }).waitFor(SLOW);
    expect(await user.provider.getBalance(receiver)).to.equal(promised);
    for (const person of [ada, bob]) await person.leave();
    await user.run(`npm run relayer -- doctor --config ${join(user.paths.data, "validator-1/relayer.yaml")}`);
  });

  it("responds with 403 if another website asks the sponsor for a gift or calls the testnet's RPC endpoint", async () => {
    const [, origin = ""] = /Open (\S+) to play/.exec(trial.output) ?? [];
    const headers = { origin: "https://evil.example", "content-type": "application/json" };
    for (const path of ["/sponsor/fund", "/rpc"]) {
      const response = await fetch(origin + path, { method: "POST", headers, body: "{}" });
      expect(response.status, path).to.equal(403);
    }
  });

  it("relays a message after a pause of eight days, with nobody jailed and the rollup not frozen", async () => {
    await trial.interrupt();
    const { validatorRegistry, rollup } = await user.contracts();
    const before = await rollup?.rollup.head();
    await user.passDays(8);

    await user.startTrial("--site");
    expect(await user.run(user.commands.echo)).to.contain("Echo on chain 31341 received");
    expect(await validatorRegistry?.latestEpoch()).to.equal(2n);
    expect(await validatorRegistry?.activeOperators()).to.have.lengthOf(4);
    const after = await rollup?.rollup.head();
    expect(after?.frozen).to.equal(false);
    expect(after?.number).to.be.at.least(before?.number);
  });
});
