import { join } from "node:path";
import { expect } from "chai";
import { ZeroAddress } from "ethers";
import { createHttpApi } from "../../../runtime/http/httpApi";
import { Tokens, loadTokenSecret } from "../../../runtime/http/tokens";
import { systemClock } from "../../../runtime/systemClock";
import { sponsorRoutes, type Duties } from "../../../services/sponsor/sponsorRoutes";
import { temporaryFolder } from "../../support/temporaryFolder";

const clock = { ...systemClock, monotonic: () => 0 };

describe("Sponsor: HTTP route limits", () => {
  function scene() {
    const secretFile = join(temporaryFolder("sponsor-"), "secret");
    const seen = { turns: 0n };
    const api = createHttpApi([], { error: () => undefined }, secretFile);
    const request = async () => 0n;
    const duties = {
      onboarding: { open: request, fund: request },
      exits: { request, max: async () => seen.turns++ },
      forces: { request },
      quests: { request },
      names: { request },
    };
    sponsorRoutes(api, duties as unknown as Duties, clock);
    const post = async (name: string, payload: object, token?: string) => {
      const headers = token === undefined ? {} : { authorization: `Bearer ${token}` };
      return (await api.inject({ method: "POST", url: `/sponsor/${name}`, payload, headers })).statusCode;
    };
    return { api, seen, post, tokens: new Tokens(loadTokenSecret(secretFile)) };
  }

  it("serves 60 requests for the max fast withdrawal from one cached lookup [SPONSOR-8]", async () => {
    const { api, seen } = scene();
    for (let count = 0; count < 60; count++) await api.inject("/sponsor/fast-withdrawals");
    expect(seen.turns).to.equal(1n);
  });

  it("responds with 401 to account, gift, quest and name requests without a valid client token", async () => {
    const { post, tokens } = scene();
    const address = ZeroAddress;
    const given = [undefined, tokens.issue("client:a", -1), tokens.issue("seat:a", 60), tokens.issue("client:a", 60)];
    for (const [name, body] of Object.entries({
      accounts: { address },
      fund: { address },
      quests: { quest: 1, leaf: 1, seat: 0 },
      names: { address, label: "ada", deadline: 1, consent: "0x00" },
    })) {
      expect(await Promise.all(given.map((token) => post(name, body, token))), name).to.deep.equal([
        401, 401, 401, 200,
      ]);
    }
  });

  it("accepts requests to force a transaction or claim a withdrawal without a client token, even from a rate-limited IP address [SPONSOR-7]", async () => {
    const { post, tokens } = scene();
    const flood = Array.from({ length: 500 }, (_, at) =>
      post("accounts", { address: ZeroAddress }, tokens.issue(`client:${at}`, 60)),
    );
    expect(await Promise.all(flood)).to.include(429);
    expect([await post("forces", { signed: "0x00" }), await post("claims", { leaf: 1 })]).to.deep.equal([200, 200]);
  });
});
