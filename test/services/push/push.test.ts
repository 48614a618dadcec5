import { createPublicKey, verify } from "node:crypto";
import { join } from "node:path";
import { Readable } from "node:stream";
import { expect } from "chai";
import { Signature, Wallet, ZeroAddress, hexlify, type BaseWallet } from "ethers";
import { generateVAPIDKeys } from "web-push";
import { NO_ACCOUNT, subscriptionMessage, type PushTarget } from "../../../protocol/api/push";
import { SAMPLE_RULES } from "../../../protocol/game/sampleRules";
import { createHttpApi } from "../../../runtime/http/httpApi";
import type { HttpResponse, Upload } from "../../../runtime/http/httpRequest";
import { createLog } from "../../../runtime/log/log";
import { openEngine } from "../../../runtime/sql/openEngine";
import type { SqlEngine } from "../../../runtime/sql/sqlEngine";
import { parseSession, type L2Session } from "../../../sdk/layer2/sequencerApi";
import { rulesOfCode } from "../../../sdk/rules/ruleBook";
import { ANYONE, type Rules } from "../../../sdk/rules/rules";
import { ClaimDelay } from "../../../services/push/claimDelay";
import { invitationCalls } from "../../../services/push/invitationCalls";
import { DEFAULT_PUSH_HOSTS, findPushHost, pushHosts } from "../../../services/push/pushEndpoint";
import { PushMetrics } from "../../../services/push/pushMetrics";
import { addPushRoutes } from "../../../services/push/pushRoutes";
import { sendNotification, type Holder, type Notification } from "../../../services/push/pushSender";
import { PUSH_LIMITS, PushStore, type PushTables } from "../../../services/push/pushStore";
import { NOTIFY_DELAY_MS, TurnWatcher } from "../../../services/push/turnWatcher";
import { InvitationStore, type InvitationTables } from "../../../services/web/invitations/invitationStore";
import { mockLiveCode } from "../../support/live/liveTables";
import { PushDevice } from "../../support/pushDevice";
import { startPostgres, type LocalPostgres } from "../../support/store/postgres";
import { temporaryFolder } from "../../support/temporaryFolder";
import { newSecretBox } from "../../support/store/secretBox";
import type { SecretBox } from "../../../services/secrets/secretBox";

const NOW = 1_800_000_000;
const ADA = `0x${"a".repeat(40)}`;
const BOB = `0x${"b".repeat(40)}`;
const KEY = { address: `0x${"c".repeat(40)}`, expiry: BigInt(NOW + 1), gameId: 0n };
const AS_ADA = { owner: ADA, account: 1, signer: KEY.address };
const AS_BOB = { owner: BOB, account: 2, signer: KEY.address };
const GAME_LEAF = {
  index: 3,
  kind: "Game",
  gameId: "1",
  asset: 0,
  rakeBps: 0,
  rules: ADA,
  callGas: 25_000,
  fees: "0",
  retired: 0,
};
let logged: { readonly host?: string; readonly reason?: string; readonly remedy?: string }[] = [];
const log = createLog({ operator: "push", level: "warn" }, { write: (line: string) => logged.push(JSON.parse(line)) });
const { signal } = new AbortController();

describe("findPushHost", () => {
  it("accepts only the HTTPS push service URLs of known browser vendors, and rejects look-alike and internal URLs [PUSH-1]", () => {
    const hostile = [
      "http://fcm.googleapis.com/x",
      "https://127.0.0.1/",
      "https://[::1]/",
      "https://2130706433/",
      "https://localhost/",
      "https://169.254.169.254/",
      "https://fcm.googleapis.com:7481/",
      "https://fcm.googleapis.com@evil.example/",

      "https://evil.example\\@fcm.googleapis.com/",
      "https://fcm.googleapis.com.evil.example/",
      "https://fcm.googleapis.com/x\0a",
      "file:///etc/passwd",
      "https://evil.example/#.push.apple.com",
      "https://evilpush.apple.com/",
      "https://storage.googleapis.com/x",
      "https://jmt17.google.com/other",
      "https://jmt17.google.com/fcm/sender",
      "https://jmt17.google.com/fcm/send/../../other",
      "https://jmt17.google.com/fcm/send/..%2f..%2fother",
      "https://push.apple.com/a",
      "https://user@fcm.googleapis.com/",
      `https://fcm.googleapis.com/${"a".repeat(2_048)}`,
      "",
    ];
    const honest = [
      "https://fcm.googleapis.com/fcm/send/a",
      "https://jmt17.google.com/fcm/send/a:b",
      "https://updates.push.services.mozilla.com/wpush/v2/a",
      "https://web.push.apple.com/a",
      "https://wns2-par02p.notify.windows.com/w/?token=a",
    ];
    expect([...hostile, ...honest].filter((url) => findPushHost(DEFAULT_PUSH_HOSTS, url))).to.deep.equal(honest);
  });

  it("accepts only the configured hosts if the operator lists any", () => {
    const hosts = pushHosts.parse(["*.vendor.example/push/"]);
    expect(findPushHost(hosts, "https://eu.vendor.example/push/a")).to.equal("*.vendor.example/push/");
    expect(findPushHost(hosts, "https://fcm.googleapis.com/fcm/send/a")).to.equal(undefined);
  });
});

describe("The push.hosts setting", () => {
  for (const entry of [
    "*",
    "*.com",
    "localhost",
    "10.0.0.1",
    "a.example:8443",
    "https://a.example",
    "a.example/send",
  ]) {
    it(`rejects ${entry} [PUSH-1]`, () => {
      expect(pushHosts.safeParse([entry]).success).to.equal(false);
    });
  }
});

for (const kind of ["SQLite", "PostgreSQL"]) {
  describe(`Web Push notifications (${kind})`, () => {
    let server: LocalPostgres | undefined;
    let engine: SqlEngine<PushTables>;
    let store: PushStore;
    let box: SecretBox;
    let elapsedMs: number;
    let hosts: readonly string[];
    let metrics: PushMetrics;
    const counts = async (): Promise<string[]> =>
      (await metrics.registry.getMetricsAsJSON())
        .flatMap(({ values }) => values)
        .filter(({ value }) => value > 0)
        .map(({ labels, value }) => `${labels.host} ${labels.result} ${value}`);
    const targetsOf = async (owner: string) => (await store.subscriptionsOf(owner)).map(({ target }) => target);
    const clock = { now: () => 1_000 * NOW, monotonic: () => elapsedMs };

    before(async () => {
      box = newSecretBox();
      server = kind === "SQLite" ? undefined : await startPostgres();
      const sqlite = join(temporaryFolder("push-"), "push.sqlite");
      engine = openEngine(server ? { postgres: await server.createDatabase("push") } : { sqlite }, () => undefined);
    });
    after(async () => {
      await engine.close();
      await server?.stop();
    });
    beforeEach(async () => {
      store = await PushStore.open(engine, generateVAPIDKeys(), box);
      elapsedMs = 0;
      logged = [];
      hosts = DEFAULT_PUSH_HOSTS;
      metrics = new PushMetrics(hosts);
      await store.sweep(2 * NOW);
    });

    describe("subscriptions", () => {
      const key = Wallet.createRandom();
      const gameKey = Wallet.createRandom();
      const oldKey = Wallet.createRandom();
      const keyOf = ({ address }: BaseWallet, gameId: bigint, expiry: number) => ({
        address: address.toLowerCase(),
        gameId,
        expiry: BigInt(expiry),
      });
      const keys = [keyOf(key, 0n, NOW + 1), keyOf(gameKey, 7n, NOW + 1), keyOf(oldKey, 0n, NOW)];

      async function post(path: string, payload: object): Promise<string> {
        const app = createHttpApi([], log);
        const account = async (index: number) => (index === 1 ? { owner: ADA, keys } : undefined);
        const api = { account, session: async () => undefined };
        addPushRoutes(app, {
          store,
          hosts,
          metrics,
          log,
          clock,
          apiFor: () => api,
          turns: { watch: async () => undefined },
          deadlines: { concerns: async (owner) => owner === key.address.toLowerCase() },
        });
        return (await app.inject({ method: "POST", url: `/push/${path}`, payload })).json().error ?? "OK";
      }
      function signed(subscription: PushTarget, signer = key, changes = {}, site = store.keys.publicKey) {
        const request = { subscription, account: 1, expiresAt: NOW + 60, ...changes };
        const { compactSerialized } = Signature.from(signer.signMessageSync(subscriptionMessage(site, request)));
        return { ...request, signature: compactSerialized };
      }

      it("accepts a subscription only with an unexpired signature for this site by a session key that is valid for all games [PUSH-2]", async () => {
        const { target } = new PushDevice();
        const other = new PushDevice().target;
        const refused = {
          FORGED: [
            ...[gameKey, oldKey, Wallet.createRandom()].map((signer) => signed(target, signer)),
            signed(target, key, { account: 2 }),
            signed(target, key, {}, generateVAPIDKeys().publicKey),
            { ...signed(target), subscription: other },
            { ...signed(target), subscription: { ...target, keys: other.keys } },
          ],
          EXPIRED: [NOW, NOW + 3_600].map((expiresAt) => signed(target, key, { expiresAt })),
          BAD_REQUEST: [
            signed({ ...target, endpoint: "https://127.0.0.1/" }),
            signed({ ...target, keys: { ...target.keys, p256dh: `B${"A".repeat(86)}` } }),
            signed({ ...target, keys: { ...target.keys, auth: "short" } }),
          ],
        };
        for (const [code, requests] of Object.entries(refused)) {
          for (const request of requests) expect(await post("subscribe", request)).to.equal(code);
        }
        expect(await targetsOf(ADA)).to.deep.equal([]);
        expect(await post("subscribe", signed(target))).to.equal("OK");
        expect(await store.subscriptionsOf(ADA)).to.deep.equal([
          { ...AS_ADA, signer: key.address.toLowerCase(), target },
        ]);
        expect(await post("unsubscribe", { endpoint: target.endpoint })).to.equal("OK");
        expect(await targetsOf(ADA)).to.deep.equal([]);
      });

      it("accepts an owner's own signature only if deadlines concern that owner [PUSH-2]", async () => {
        const { target } = new PushDevice();
        expect(await post("subscribe", signed(target, oldKey, { account: NO_ACCOUNT }))).to.equal("FORGED");
        expect(await post("subscribe", signed(target, key, { account: NO_ACCOUNT }))).to.equal("OK");
        for (let other = 0; other < PUSH_LIMITS.perSubscriber; other++) {
          await store.subscribe({ ...AS_BOB, account: NO_ACCOUNT }, new PushDevice().target, NOW + 1);
        }
        expect(await targetsOf(key.address.toLowerCase())).to.deep.equal([target]);
      });

      it("rejects an unlisted host and logs the setting to change, and accepts that host once it is listed [PUSH-1]", async () => {
        const target = { ...new PushDevice().target, endpoint: "https://push.vendor.example/secret" };
        expect(await post("subscribe", signed(target, Wallet.createRandom()))).to.equal("FORGED");
        expect(await post("subscribe", signed(target))).to.equal("PUSH_HOST_UNLISTED");
        expect(logged.map(({ host }) => host)).to.deep.equal(["push.vendor.example"]);
        expect(JSON.stringify(logged)).to.contain("push.hosts").and.not.contain("secret");
        expect(await counts()).to.deep.equal(["unlisted failed 1"]);
        hosts = ["push.vendor.example"];
        expect(await post("subscribe", signed(target))).to.equal("OK");
      });

      it("keeps at most five subscriptions per L2 account and five per owner address, even if the account changes owners", async () => {
        const owners = Array.from({ length: 7 }, (_, at) => `0x${at}`);
        for (const [at, owner] of owners.entries()) {
          await store.subscribe({ ...AS_ADA, owner }, new PushDevice().target, NOW + at);
          await store.subscribe({ ...AS_BOB, account: 10 + at }, new PushDevice().target, NOW + at);
        }
        const targets = await Promise.all([...owners, BOB].map(targetsOf));
        expect(targets.map(({ length }) => length)).to.deep.equal([0, 0, 1, 1, 1, 1, 1, 5]);
      });

      it("keeps an owner's five newest subscriptions, reassigns a browser that switches accounts, and deletes expired ones", async () => {
        const last = new PushDevice().target;
        const earlier = Array.from({ length: 6 }, () => new PushDevice().target);
        for (const [at, target] of [...earlier, last].entries()) await store.subscribe(AS_ADA, target, NOW + at);
        expect(await targetsOf(ADA)).to.have.deep.members([...earlier.slice(2), last]);
        await store.subscribe(AS_BOB, last, NOW + 10);
        await store.sweep(NOW + 9 + PUSH_LIMITS.subscriptionSeconds);
        expect([await targetsOf(ADA), await targetsOf(BOB)]).to.deep.equal([[], [last]]);
      });
    });

    describe("sendNotification", () => {
      const notification: Notification = {
        occasion: "1",
        owner: ADA,
        message: { kind: "move", id: "7-a" },
        seconds: 50,
      };
      let sent: { readonly url: string; readonly upload: Upload | undefined }[];
      let holder: Holder | undefined | Error;
      const api = { account: async () => (holder instanceof Error ? Promise.reject(holder) : holder) };
      let respond: (url: URL, upload?: Upload) => Omit<HttpResponse, "status">;
      beforeEach(() => {
        respond = () => ({ body: Readable.from([]) });
        sent = [];
        holder = { owner: ADA, keys: [KEY] };
      });
      function send(
        status: number | Error,
        occasion = "1",
        changes: Partial<Notification> = {},
        claimDelay = new ClaimDelay({ sleep: async () => undefined }),
      ) {
        const request = async (url: URL, _signal: AbortSignal, upload?: Upload) => {
          sent.push({ url: url.href, upload });
          if (status instanceof Error) throw status;
          return { status, ...respond(url, upload) };
        };
        const deps = { store, api, subject: "https://play.example", hosts, metrics, claimDelay, clock, log, request };
        return sendNotification(deps, { ...notification, occasion, ...changes }, signal);
      }

      it("repeats a deadline after each sweep until a push service takes it, and needs no sequencer for it [PUSH-4]", async () => {
        await store.subscribe({ ...AS_ADA, account: NO_ACCOUNT }, new PushDevice().target, NOW);
        holder = new Error("the sequencer is down");
        const deadline = { isDeadline: true, seconds: 44 * 86_400 } as const;
        for (const [day, status] of [500, 201, 201].entries()) {
          await send(status, "payment", deadline);
          await store.sweep(NOW + 20 * day * 86_400);
        }
        expect(sent.map(({ upload }) => upload?.headers.TTL)).to.deep.equal([28 * 86_400, 28 * 86_400]);
      });

      it("encrypts the message for the device, signs it with the site's VAPID key, and sends it once despite concurrent calls [PUSH-3]", async () => {
        const device = new PushDevice();
        await store.subscribe(AS_ADA, device.target, NOW);
        await Promise.all([send(201), send(201)]);
        expect(sent.map(({ url }) => url)).to.deep.equal([device.target.endpoint]);
        const { headers = {}, body = Buffer.of() } = sent[0]?.upload ?? {};
        expect(JSON.parse(device.decrypt(body))).to.deep.equal(notification.message);
        expect(headers).to.include({ TTL: 50, "Content-Encoding": "aes128gcm" });
        const [, signedPart = "", claims = "", signature = ""] =
          /t=([^.]+\.([^.]+))\.([^,]+)/.exec(`${headers.Authorization}`) ?? [];
        const point = Buffer.from((await PushStore.open(engine, generateVAPIDKeys(), box)).keys.publicKey, "base64url");
        const x = point.toString("base64url", 1, 33);
        const y = point.toString("base64url", 33);
        const key = createPublicKey({ format: "jwk", key: { kty: "EC", crv: "P-256", x, y } });
        const signer = { key, dsaEncoding: "ieee-p1363" } as const;
        expect(verify("sha256", Buffer.from(signedPart), signer, Buffer.from(signature, "base64url"))).to.equal(true);
        expect(JSON.parse(Buffer.from(claims, "base64url").toString()).aud).to.equal("https://fcm.googleapis.com");
      });

      for (const unreachable of ["the vendor", "the sequencer"]) {
        it(`lets another process claim first after failing to reach ${unreachable}, until a delivery succeeds`, async () => {
          await store.subscribe(AS_ADA, new PushDevice().target, NOW);
          const reset = new Error("reset");
          let sleeps = 0;
          const sleep = (): Promise<void> => {
            sleeps += 1;
            return send(201, "shared");
          };
          const claimDelay = new ClaimDelay({ sleep });
          if (unreachable === "the sequencer") holder = reset;
          await send(reset, "lost", {}, claimDelay);
          holder = { owner: ADA, keys: [KEY] };
          metrics = new PushMetrics(hosts);

          await send(reset, "shared", {}, claimDelay);
          expect(await counts()).to.deep.equal(["fcm.googleapis.com sent 1"]);

          await send(201, "unclaimed", {}, claimDelay);
          await send(201, "after the repair", {}, claimDelay);
          expect(await counts()).to.deep.equal(["fcm.googleapis.com sent 3"]);
          expect(sleeps).to.equal(2);
        });
      }

      it("sends a turn notification only to a subscription with both the same L2 account and the same owner address", async () => {
        await store.subscribe(AS_ADA, new PushDevice().target, NOW);
        await send(201, "received account", { account: 9 });
        await send(201, "former account", { account: 1, owner: BOB });
        expect(sent).to.have.length(0);
        await send(201, "own account", { account: 1 });
        expect(sent).to.have.length(1);
      });

      it("sends only while the session key that subscribed is still on the account, even if that key has expired [PUSH-2]", async () => {
        await store.subscribe(AS_ADA, new PushDevice().target, NOW);
        const accounts = {
          revoked: { owner: ADA, keys: [{ ...KEY, address: ZeroAddress }] },
          limited: { owner: ADA, keys: [{ ...KEY, gameId: 7n }] },
          transferred: { owner: BOB, keys: [KEY] },
          missing: undefined,
          unreadable: new Error("the sequencer is down"),
          expired: { owner: ADA, keys: [{ ...KEY, expiry: 1n }] },
        };
        for (const [name, account] of Object.entries(accounts)) {
          holder = account;
          await send(201, name);
          expect(sent, name).to.have.length(name === "expired" ? 1 : 0);
        }
      });

      const responses: Readonly<Record<string, typeof respond>> = {
        "in the body": () => ({ body: Readable.from(['{"reason":"BadJwtToken"}']) }),
        "in a header": () => ({ headers: { "x-wns-error-description": "BadJwtToken" }, body: Readable.from([]) }),
        "after the request's endpoint and credentials": (url, upload) => ({
          body: Readable.from([`${url} ${upload?.headers.Authorization}\nBadJwtToken`]),
        }),
        "in a body that never ends": () => {
          const body = new Readable({ read: () => body.push("BadJwtToken ") });
          return { body };
        },
      };
      for (const [place, response] of Object.entries(responses)) {
        it(`logs a short reason without secrets if the vendor gives it ${place}`, async () => {
          const target = { ...new PushDevice().target, endpoint: "https://web.push.apple.com/secret-of-device" };
          await store.subscribe(AS_ADA, target, NOW);
          respond = response;
          await send(403);
          const { reason = "" } = logged[0] ?? {};
          expect(reason).to.contain("BadJwtToken").and.have.length.at.most(200);
          const credentials = `${sent[0]?.upload?.headers.Authorization}`.match(/[\w-]{20,}/g) ?? [];
          for (const secret of ["secret-of-device", ...credentials]) expect(reason).not.to.contain(secret);
        });
      }

      it("counts each result for the entry of push.hosts that allows the endpoint", async () => {
        await store.subscribe(AS_ADA, { ...new PushDevice().target, endpoint: "https://web.push.apple.com/a" }, NOW);
        for (const status of [201, 403, new Error("reset"), 410]) await send(status, `${status}`);
        expect(await counts()).to.deep.equal(["sent 1", "gone 1", "failed 2"].map((end) => `*.push.apple.com ${end}`));
      });

      it("sends nothing and counts a failure if a default host is no longer listed [PUSH-1]", async () => {
        await store.subscribe(AS_ADA, new PushDevice().target, NOW);
        hosts = ["push.vendor.example"];
        await send(201);
        expect(sent).to.have.length(0);
        expect(await counts()).to.deep.equal(["unlisted failed 1"]);
      });

      it("deletes a subscription only if the push service responds with 404 or 410", async () => {
        for (const [status, remaining] of [
          [500, 1],
          [429, 1],
          [new Error("reset"), 1],
          [404, 0],
          [410, 0],
        ] as const) {
          await store.subscribe(AS_BOB, new PushDevice().target, NOW);
          await store.subscribe(AS_ADA, { ...new PushDevice().target, endpoint: "https://web.push.apple.com/a" }, NOW);
          await send(status, `${status}`);
          expect(await targetsOf(ADA), `${status}`).to.have.length(remaining);
        }
      });

      it("deletes a stored subscription without sending if its URL is not a browser vendor's push service [PUSH-1]", async () => {
        await store.subscribe(AS_ADA, { ...new PushDevice().target, endpoint: "https://evil.example/" }, NOW);
        await send(201);
        expect([sent, await targetsOf(ADA)]).to.deep.equal([[], []]);
      });
    });

    it("notifies an invitation's host when an invited player accepts it", async () => {
      const invitations = openEngine<InvitationTables>({ sqlite: ":memory:" }, () => undefined);
      const open = new InvitationStore(invitations, clock, () => undefined);
      const settings = { gameId: 1, stake: "0", seats: 2, moveSeconds: 60, lifeSeconds: 600, allowsItems: false };
      const called = async (since: number) =>
        (await invitationCalls(invitations.db, since, clock.now())).map(({ owner, message }) => [owner, message.id]);
      await open.create({ id: "a", host: ADA, language: "en", address: "" }, settings);
      expect(await called(0)).to.deep.equal([]);
      await open.apply({ type: "join", id: "a" }, BOB);
      expect([await called(0), await called(clock.now())]).to.deep.equal([[[ADA, "a"]], []]);
      await open.apply({ type: "leave", id: "a" }, ADA);
      expect(await called(0)).to.deep.equal([]);
      await invitations.close();
    });

    describe("TurnWatcher", () => {
      let rules: Rules;
      let current: L2Session | undefined | Error;
      let notified: Notification[];
      let turns: TurnWatcher;

      async function sessionAfter(cells: readonly number[]): Promise<L2Session | undefined> {
        let state = await rules.start(new Uint8Array(), 2n);
        for (const [at, cell] of cells.entries()) {
          state = state && (await rules.play(state, BigInt(at % 2), Uint8Array.of(cell)));
        }
        const seat = (owner: string, player: number) => ({
          player,
          owner,
          balance: 2,
          account: player + 1,
          key: "0x",
          slot: 0,
          nonce: `${cells.length}`,
        });
        return parseSession({
          index: 7,
          phase: "running",
          opening: "10",
          stake: "0",
          seats: 2,
          moveSeconds: 60,
          lifeSeconds: 600,
          deadline: `${NOW + 45}`,
          endsBy: "0",
          startBy: "0",
          extensions: 0,
          guests: [],
          items: [],
          game: GAME_LEAF,
          state: hexlify(state ?? "0x"),
          players: [ADA, BOB].map(seat),
        });
      }
      async function stepAfter(milliseconds: number): Promise<string[]> {
        elapsedMs += milliseconds;
        await turns.step();
        return notified.splice(0).map(({ owner, message, seconds }) => `${owner} ${message.id} ${seconds}`);
      }

      before(async () => {
        rules = await rulesOfCode(SAMPLE_RULES.TicTacToe);
      });
      beforeEach(async () => {
        notified = [];
        const api = { session: async () => (current instanceof Error ? Promise.reject(current) : current) };
        turns = new TurnWatcher({
          store,
          api,
          clock,
          log,
          rulesOf: async () => rules,
          notify: (each) => notified.push(each),
        });
        await turns.watch(await sessionAfter([]));
        expect(turns.topics.size, "tables without a subscriber").to.equal(0);
        await store.subscribe(AS_ADA, new PushDevice().target, NOW);
        await turns.watch(await sessionAfter([]));
      });

      it("notifies only the player whose turn it is, once, and only after a delay", async () => {
        turns.changed(["table:7"]);
        expect(await stepAfter(NOTIFY_DELAY_MS - 1)).to.deep.equal([]);
        current = await sessionAfter([4]);
        turns.changed(["table:7"]);
        expect(await stepAfter(NOTIFY_DELAY_MS - 1)).to.deep.equal([]);
        expect(await stepAfter(1)).to.deep.equal([`${BOB} 7-a 45`]);
        expect(await stepAfter(NOTIFY_DELAY_MS)).to.deep.equal([]);
      });

      it("retries after a sequencer error, sends nothing once the game is over, and stops watching a closed table", async () => {
        current = new Error("the sequencer is down");
        turns.changed(["table:7"]);
        expect(await stepAfter(NOTIFY_DELAY_MS)).to.deep.equal([]);
        current = await sessionAfter([]);
        expect(await stepAfter(NOTIFY_DELAY_MS)).to.deep.equal([`${ADA} 7-a 45`]);
        for (const ending of [await sessionAfter([0, 3, 1, 4, 2]), undefined]) {
          current = ending;
          turns.changed(["table:7"]);
          expect(await stepAfter(NOTIFY_DELAY_MS)).to.deep.equal([]);
        }
        expect(await store.watched(10)).to.deep.equal([]);
      });

      it("notifies a player again when the turn changes from one in which anyone may move to that player's own turn", async () => {
        const occasions = new Set<string>();
        const api = { session: () => sessionAfter([]) };
        const notify = ({ owner, occasion }: Notification) => owner === ADA && occasions.add(occasion);
        for (const turn of [ANYONE, 0n, 0n]) {
          const rulesOf = async () => Object.assign(Object.create(rules), { turn: async () => turn });
          turns = new TurnWatcher({ store, api, clock, log, rulesOf, notify });
          await turns.reload();
          turns.changed(["table:7"]);
          await stepAfter(NOTIFY_DELAY_MS);
        }
        expect(occasions.size).to.equal(2);
      });

      it("notifies a player of extra time after a two-day outage, with a message that lasts as long as that time", async () => {
        const normal = (await sessionAfter([4])) as L2Session;
        await store.sweep(NOW + 2 * 86_400);
        await turns.reload();
        for (const session of [normal, { ...normal, extraTimeUntil: BigInt(NOW + 30_000) }]) {
          current = session;
          turns.changed(["table:7"]);
          elapsedMs += NOTIFY_DELAY_MS;
          await turns.step();
        }
        const message = { kind: "move", id: "7-a", hasExtraTime: true };
        expect(notified[1]).to.deep.include({ owner: BOB, message, seconds: 30_000 });
        expect(notified[1]?.occasion).not.to.equal(notified[0]?.occasion);
      });

      it("sends nothing for a real-time table, and stops watching it", async () => {
        const live = await rulesOfCode(await mockLiveCode());
        const state = await live.startWithItems(new Uint8Array(32), [0n, 0n]);
        const session = { ...((await sessionAfter([])) as L2Session), state: hexlify(state ?? "0x") };
        const api = { session: async () => session };
        const notify = (each: Notification) => notified.push(each);
        turns = new TurnWatcher({ store, api, clock, log, rulesOf: async () => live, notify });
        await turns.reload();
        turns.changed(["table:7"]);
        expect(await stepAfter(NOTIFY_DELAY_MS)).to.deep.equal([]);
        expect(await store.watched(10)).to.deep.equal([]);
      });

      it("watches a table only if the account in one of its seats has a subscription", async () => {
        const session = (await sessionAfter([])) as L2Session;
        await turns.watch({ ...session, index: 8, players: session.players.map((seat) => ({ ...seat, account: 9 })) });
        expect(await store.watched(10)).to.deep.equal([7]);
        current = session;
        turns.changed(["table:7"]);
        elapsedMs += NOTIFY_DELAY_MS;
        await turns.step();
        expect(notified.map(({ account }) => account)).to.deep.equal([1]);
      });

      it("watches running game tables before those that wait for players, and running tables with higher wagers first", async () => {
        const session = (await sessionAfter([])) as L2Session;
        await turns.watch({ ...session, index: 8, stake: 10n ** 30n, phase: "waiting" });
        await turns.watch({ ...session, index: 9, stake: 9n });
        expect(await store.watched(10)).to.deep.equal([9, 7, 8]);
        current = { ...session, index: 8 };
        turns.changed(["table:8"]);
        await stepAfter(NOTIFY_DELAY_MS);
        expect(await store.watched(10)).to.deep.equal([8, 9, 7]);
      });

      it("applies the limit on watched tables to each subscribed account separately", async () => {
        const session = (await sessionAfter([])) as L2Session;
        await store.subscribe(AS_BOB, new PushDevice().target, NOW);
        await turns.watch(session);
        for (let at = 0; at < PUSH_LIMITS.tablesPerAccount + 2; at++) {
          await turns.watch({ ...session, index: 100 + at, stake: 1n, players: session.players.slice(0, 1) });
        }
        expect(await store.watched(100))
          .to.have.length(PUSH_LIMITS.tablesPerAccount + 1)
          .and.include(7);
      });

      it("never drops a table with a wager in favor of tables without one", async () => {
        await store.watch(1, { leaf: 8, isRunning: true, wager: 1n, expiresAt: NOW + 1_000_000 });
        expect(await store.watched(1)).to.deep.equal([8]);
      });
    });
  });
}
