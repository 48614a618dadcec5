import { readFileSync } from "node:fs";
import { expect } from "chai";
import { Wallet, dataSlice, ZeroAddress, parseEther } from "ethers";
import type { Browser, Locator, Page, Route } from "playwright-core";
import { AMPLE_GAS } from "../../../devnet/economy";
import { ACCOUNTS } from "../../../devnet/network";
import type { Playground } from "../../../devnet/site/playground";
import { mined } from "../../../sdk/chain/mined";
import type { LaneFeesStruct } from "../../../typechain-types/contracts/crosschain/Gateway";
import { until } from "../../support/until";
import { audit, expectAccessible } from "./audit";
import {
  SLOW,
  accountOf,
  act,
  balance,
  button,
  confirm,
  confirmPayment,
  delegate,
  fillBridge,
  open,
  pay,
  position,
  region,
  see,
  sendAcross,
  useWallet,
} from "./holder";
import { InstalledWallet } from "./installedWallet";
import { newPerson, startBrowser, type Person } from "./person";
import { playground } from "./playground";
import { chooseTable, invite } from "./table";

const SIGN = "eth_signTypedData_v4";
const SEND = "eth_sendTransaction";
const MARKUP = "<img src=x onerror=alert(1)>";
const LOCK = /^Stake 1 BNB until \d+ \w+ \d{4}$/;

/** Replaces each text by an element, as Chrome's translation does. */
const TRANSLATE = `for (const parent of document.querySelectorAll("body :not(option)"))
  for (const node of [...parent.childNodes])
    if (node.nodeType === Node.TEXT_NODE && parent.translate)
      node.replaceWith(Object.assign(document.createElement("font"), { textContent: node.data }));`;

/** Its tests stake three of the four cellular nodes that open the core nodes. */
describe("Web app: with a browser extension wallet", () => {
  let browser: Browser;
  let local: Playground;
  let person: Person;
  let page: Page;
  let wallet: InstalledWallet;
  let raiseFee: () => Promise<unknown>;
  let resetFee: () => Promise<unknown>;
  /** Undoes a change to the shared network, even if its test has failed. */
  let restore: (() => Promise<unknown>) | undefined;

  before(async () => {
    [browser, local] = await Promise.all([startBrowser(), playground()]);
    const { home, remote } = local.network;
    const { gateway, accessManager, parameters } = home.deployment;
    const manager = accessManager.connect(home.account(ACCOUNTS.multisig));
    /** Schedules a change of the lane's fees, and returns a function that executes it. */
    const scheduleFees = async (fees: LaneFeesStruct) => {
      const data = gateway.interface.encodeFunctionData("setFees", [remote.node.chainId, fees]);
      await mined(manager.schedule(gateway, data, 0));
      const due = (await local.network.home.deployment.cosStaking!.clock()) + parameters.delays.lanes;
      return async () => {
        await until(
          "the fee's delay has passed",
          async () => (await local.network.home.deployment.cosStaking!.clock()) > due,
          SLOW,
        );
        return mined(manager.execute(gateway, data));
      };
    };
    // Both are scheduled now, so that their delay passes during the other tests.
    raiseFee = await scheduleFees({ base: 10n ** 8n, perGas: 0, perByte: 0 });
    const { base, perGas, perByte } = await gateway.laneFees(remote.node.chainId);
    resetFee = await scheduleFees({ base, perGas, perByte });

    person = await newPerson(browser, local.webApp.url);
    page = person.page;
    await new InstalledWallet(person.context, local.network).install(MARKUP);
    wallet = await new InstalledWallet(person.context, local.network).install("Second");
    await useWallet(page, "Second");
  });

  beforeEach(() => {
    wallet.onPrompt = () => undefined;
    wallet.onSigned = (broadcast) => broadcast();
    wallet.prompts.length = 0;
  });

  afterEach(async () => {
    await restore?.();
    restore = undefined;
  });

  after(() => person.leave().finally(() => browser.close()));

  const signings = (): string[] => wallet.prompts.filter((method) => method === SIGN || method === SEND);
  const during = (wanted: string, happen: () => unknown): void => {
    wallet.onPrompt = (method) => method === wanted && happen();
  };

  const fillSend = async (asset: string, to: string, amount: string, on = page): Promise<void> => {
    await open(on, "Wallet", "Send");
    await on.getByRole("combobox", { name: "Asset" }).selectOption({ label: asset });
    await on.getByLabel("Recipient").fill(to);
    await on.getByLabel("Amount").fill(amount);
  };

  /** Gives an account two pieces of a new item on each layer, and gas. */
  const giveItems = async (to: string): Promise<void> => {
    const { deployment, account } = local.network.home;
    const { games, rollup } = deployment;
    if (games === undefined || rollup === undefined) throw new Error("not the home chain");
    const studio = account(ACCOUNTS.bob);
    const { rules } = await games.registry.gameOf(1);
    const assets = games.assets.connect(studio);
    await mined(games.registry.connect(studio).registerGame(rules, 0, 100_000, "", 0));
    const game = await games.registry.gameCount();
    const item = { kind: 1, unique: false, bound: false, cap: 4, royaltyReceiver: ZeroAddress, royaltyBps: 0, uri: "" };
    const id = await assets.defineItem.staticCall(game, item);
    await assets.defineItem(game, item, AMPLE_GAS);
    for (const holder of [to, studio]) await assets.mint(holder, id, 2, AMPLE_GAS);
    await assets.setApprovalForAll(rollup.vault, true, AMPLE_GAS);
    await studio.sendTransaction({ to, value: parseEther("0.1") });
    await mined(
      rollup.vault
        .connect(studio)
        .depositItems(id, 2, to, 0, { ...AMPLE_GAS, value: await rollup.rollup.depositPrice() }),
    );
  };

  it("lists two wallets, handles a rejected connection request, connects, and reconnects after a reload without a prompt", async () => {
    await page.goto("/account");
    await button(page, "Sign out").click();
    await button(page, "Sign in").click();
    await button(page, MARKUP).waitFor();
    during("eth_requestAccounts", () => Promise.reject({ code: 4001 }));
    await button(page, "Second").click();
    await see(page, "You rejected the request in your wallet.");
    wallet.onPrompt = () => undefined;
    await button(page, "Second").click();
    await see(page, wallet.key.address);
    await page.reload();
    await see(page, wallet.key.address);
    expect(wallet.prompts).to.deep.equal(["eth_requestAccounts", "eth_requestAccounts"]);
  });

  it("explains why 100 BNB core nodes cannot be staked yet, adds the chain to the wallet, and stakes only once on a double click", async () => {
    await open(page, "Earn", "Nodes");
    await see(page, "Core nodes open once 4 cellular nodes have been staked.");
    await button(page, LOCK).dblclick();
    await confirmPayment(page);
    await position(page, "Cellular node").waitFor();
    expect(signings()).to.deep.equal([SEND]);
    expect([...wallet.knownChains]).to.deep.equal([1, 31_337]);
    const [file] = await Promise.all([page.waitForEvent("download"), button(page, "Add to calendar").click()]);
    expect(readFileSync(await file.path(), "utf8")).to.match(/^SUMMARY:Cellular node \d+: 1 BNB is unlocked/m);
  });

  it("keeps the account when the wallet locks, and shows the new account's positions and balance after an account switch", async () => {
    const { key } = wallet;
    wallet.isLocked = true;
    await wallet.emit("accountsChanged");
    expect(await accountOf(page)).to.equal(key.address);
    Object.assign(wallet, { isLocked: false, key: Wallet.createRandom() });
    await wallet.emit("accountsChanged");
    await see(page, "You have nothing staked");
    await button(page, LOCK).click();
    await see(page.getByRole("dialog"), /^You need 1\.00\d+ BNB more$/);
    await button(page, "Cancel").click();
    wallet.key = key;
    await wallet.emit("accountsChanged");
    await position(page, "Cellular node").waitFor();
    expect(wallet.prompts).to.deep.equal([]);
  });

  it("reports a rejected transaction, and blocks a resend if the wallet disconnects before responding", async () => {
    during(SEND, () => Promise.reject({ code: 4001 }));
    await pay(button(page, LOCK));
    await see(page, "You rejected the request in your wallet. Nothing was sent.");
    during(SEND, () => Promise.reject({ code: 4900 }));
    await pay(button(page, LOCK));
    await see(page, "your wallet has not confirmed whether it sent this.");
    await button(page, LOCK).click();
    await see(page, "Your wallet has not responded to");
    expect(signings()).to.deep.equal([SEND, SEND]);
    await button(page, "Stop waiting").click();
  });

  it("keeps tracking a pending transaction after the tab that sent it is closed", async () => {
    const signed = new Promise<() => Promise<unknown>>((resolve) => {
      wallet.onSigned = resolve;
    });
    const tab = await person.context.newPage();
    await tab.goto("/earn/nodes");
    await button(tab, LOCK).click();
    await confirm(tab);
    await see(page, "pending. If it takes too long");
    await tab.close();
    await page.reload();
    await see(page, "pending. If it takes too long");
    await (
      await signed
    )();
    await see(page, /Stake 1 BNB until .*: confirmed\./);
    await position(page, "Cellular node").nth(1).waitFor();
  });

  it("stakes BNB and COS by keyboard alone, and needs only one signature and one transaction for COS", async () => {
    const tabTo = async (target: Locator): Promise<void> => {
      for (let presses = 0; !(await target.evaluate((node) => node === document.activeElement)); presses++) {
        expect(presses).to.be.below(80);
        await page.keyboard.press("Tab");
      }
    };
    const confirmByKeys = async (): Promise<void> => {
      await page.locator("dialog .primary:enabled").waitFor();
      await tabTo(button(page, "Confirm"));
      await page.keyboard.press("Enter");
      await see(page, /^Done: Stake/);
    };
    await tabTo(button(page, LOCK));
    await page.keyboard.press("Enter");
    await confirmByKeys();
    await position(page, "Cellular node").nth(2).waitFor();
    await tabTo(page.getByRole("link", { name: "Stake COS" }));
    await page.keyboard.press("Enter");
    await page.getByLabel("COS to stake").waitFor();
    await tabTo(page.getByLabel("COS to stake"));
    await page.keyboard.type("250\n");
    await confirmByKeys();
    await position(page, /Stake \d+: 250 COS/).waitFor();
    expect(signings()).to.deep.equal([SEND, SIGN, SEND]);
  });

  it("shows the most recently typed amount on the button and in the review dialog, even if the browser translates the page", async () => {
    await page.getByLabel("COS to stake").fill("100");
    await button(page, /^Stake 100 COS/).waitFor();
    await page.evaluate(TRANSLATE);
    await page.getByLabel("COS to stake").fill("900");
    await button(page, /^Stake 900 COS/).click();
    await page.getByRole("dialog").waitFor();
    await page.evaluate(TRANSLATE);
    expect(await page.locator('dialog dd[translate="no"]').first().innerText()).to.equal("900 COS");
    await audit(page, "review-desktop");
    await page.keyboard.press("Escape");
    await page.getByRole("dialog").waitFor({ state: "detached" });
    expect([signings(), await page.getByLabel("COS to stake").inputValue()]).to.deep.equal([[], "900"]);
    await page.reload();
  });

  it("unstakes COS with a cooldown, then delegates and undelegates COS", async () => {
    await act(button(page, "Unstake (wait 10 minutes)"));
    await see(position(page, /Stake \d+: 250 COS/), "Locked until");
    await delegate(page, "300");
    await act(button(page, "Undelegate (wait 15 days)"));
    await see(position(page, "300 COS unbonding"), "It can still be slashed");
    expect(signings()).to.deep.equal([SEND, SIGN, SEND, SEND]);
  });

  it("deposits COS to L2, and starts a withdrawal that shows its expected date", async () => {
    await act(await fillBridge(page, "COS: Home → Layer 2", "20"));
    await balance(page, "Game balance").getByText("20 COS").waitFor(SLOW);
    const exit = await fillBridge(page, "COS: Layer 2 → Home", "5");
    await see(page, /^Around \d+ \w+ \d{4}/);
    await act(exit);
    await position(page, "Withdrawal of 5 COS").waitFor();
  });

  it("rejects a bridge transfer before any wallet prompt if the token is paused, over its rate limit or frozen", async () => {
    const { gold } = local.tokens;
    const limit = (capacity: string) =>
      mined(gold.remote.setInboundLimit(31_337, { capacity: parseEther(capacity), window: 86_400 }));
    restore = () => limit("1000000");
    await Promise.all([limit("5"), mined(gold.home.frozen(wallet.key.address, parseEther("60")))]);
    for (const [token, amount, words] of [
      ["FROST", "1", "This transfer would fail on Remote. The token is paused"],
      ["GOLD", "6", "This transfer would fail on Remote. The amount exceeds the bridge's current limit."],
      ["GOLD", "41", "Part of the balance is frozen"],
      ["GOLD", "1,500", "The comma is ambiguous."],
    ] as const) {
      await (await fillBridge(page, `${token}: Home → Remote`, amount)).click();
      await see(page.getByRole("alert"), words);
    }
    await page.getByLabel("Recipient").fill(`${local.network.home.deployment.liveness?.target}`);
    await page.getByLabel("Amount").fill("1");
    await page.getByLabel("Amount").press("Enter");
    await see(page.getByRole("alert"), "That address cannot receive funds.");
    const onlyAtHome = `0x${"12".repeat(20)}`;
    await local.network.home.node.rpc("hardhat_setCode", [onlyAtHome, "0x00"]);
    await page.getByLabel("Recipient").fill(onlyAtHome);
    await see(page, "The recipient is a contract that does not exist on Remote.");
    await page.getByLabel("Recipient").clear();
    expect(wallet.prompts).to.deep.equal([]);
  });

  it("reclaims bridged tokens if the remote token was paused while the wallet prompt was open", async () => {
    const { gold } = local.tokens;
    during(SEND, () => mined(gold.remote.pause()));
    await sendAcross(await fillBridge(page, "GOLD: Home → Remote", "7"));
    wallet.onPrompt = () => undefined;
    await button(page, "Reclaim 7 GOLD").waitFor(SLOW);
    await Promise.all([act(button(page, "Reclaim 7 GOLD")), mined(gold.remote.unpause())]);
    expect(await gold.home.balanceOf(wallet.key.address)).to.equal(parseEther("100"));
  });

  it("raises the message gas limit of a bridge transfer if the simulation shows that the token needs more gas", async () => {
    await page.route("**/rpc/31338", async (route) => {
      const calls = route.request().postDataJSON() as { id: number; params: [{ gas?: string }?] }[];
      const isShort = (id: number) => calls.some((call) => call.id === id && Number(call.params[0]?.gas) < 600_000);
      const responses = (await (await route.fetch()).json()) as { id: number }[];
      const error = { message: "out of gas" };
      await route.fulfill({
        json: responses.map((response) => (isShort(response.id) ? { id: response.id, error } : response)),
      });
    });
    const send = await fillBridge(page, "GOLD: Home → Remote", "3");
    await see(page, "This token needs extra gas");
    await sendAcross(send);
    await page.unrouteAll({ behavior: "wait" });
    const { gateway } = local.network.home.deployment;
    const sent = (await gateway.queryFilter(gateway.filters.MessageSent())).at(-1);
    expect(BigInt(dataSlice(sent?.args.attributes[1] ?? "", 4))).to.equal(1_000_000n);
  });

  it("sends a token from the wallet page, and keeps showing the last known balances while a chain is unavailable", async () => {
    const friend = Wallet.createRandom().address;
    await open(page, "Wallet");
    await see(balance(page, "On Remote"), "10 ETH");
    await page.route("**/rpc/31338", (route) => route.abort());
    await fillSend("GOLD on Home", friend, "2");
    await see(page, "60 GOLD is frozen or non-transferable");
    await act(button(page, "Send 2 GOLD"));
    expect(await local.tokens.gold.home.balanceOf(friend)).to.equal(parseEther("2"));
    await open(page, "Wallet");
    await region(page, "Activity").getByText("you sent 2 GOLD to another account").waitFor(SLOW);
    await see(page, "Remote is not responding. Showing data from");
    await see(balance(page, "On Remote"), "10 ETH");
    await page.unrouteAll();
  });

  it("keeps an amount that the user typed while the previous payment was being sent", async () => {
    await fillSend("BNB on Home", Wallet.createRandom().address, "0.001");
    during(SEND, async () => {
      await button(page, "Hide").click();
      await page.getByLabel("Amount").fill("0.002");
    });
    await act(button(page, "Send 0.001 BNB"));
    expect(await page.getByLabel("Amount").inputValue()).to.equal("0.002");
  });

  it("authorizes a session key for play with one signature, and revokes it from the account page", async () => {
    await invite(page, "tic-tac-toe");
    expect([signings(), await accountOf(page)]).to.deep.equal([[SIGN], wallet.key.address]);
    await page.goto("/account");
    await see(page, "Can wager 0.5 BNB more");
    await expectAccessible(page);
    await act(button(page, "Revoke"));
    await see(page, "No devices are authorized to play for you.");
  });

  it("funds a passkey account from the wallet if there is no faucet, and later moves that account's funds and items to the wallet", async () => {
    const guest = await newPerson(browser, local.webApp.url, "phone");
    const { page: own, context } = guest;
    Object.assign(await new InstalledWallet(context, local.network).install("Second"), { key: wallet.key });
    await context.route("**/network", async (route) =>
      route.fulfill({ json: { ...(await (await route.fetch()).json()), isTestnet: false } }),
    );
    await chooseTable(own, "tic-tac-toe");
    await button(own, "Play now").click();
    await button(own, "Create account").click();
    await own.getByRole("dialog").getByRole("link", { name: "Add funds" }).click();
    await own.getByRole("img", { name: "Your address as a QR code" }).waitFor();
    await expectAccessible(own);
    await button(own, "Second").click();
    await own.getByLabel("Amount").fill("1");
    await see(own, /^Balance: \d/);
    await act(button(own, "Deposit 1 BNB"));
    await balance(own, "Game balance").getByText("1 BNB").waitFor(SLOW);
    const items = giveItems(await accountOf(own));
    await invite(own, "tic-tac-toe");

    await fillSend("BNB on Layer 2", wallet.key.address, "0.123456789012345678", own);
    await act(button(own, /^Send/));
    // The response is lost, and the sequencer has forgotten the receipt by the time that the transaction is resent.
    const forget = async (route: Route): Promise<void> => {
      const text = await (await route.fetch()).text();
      await route.fulfill({ body: text.replace(/"status":"\w+"/, '"error":"NONCE_USED","message":""') });
    };
    await own.route("**/rollup/transactions", forget, { times: 1 });
    await own.route("**/rollup/transactions", (route) => route.fetch().then(() => route.abort()), { times: 1 });
    await own.getByLabel("Amount").fill("0.1");
    await pay(button(own, /^Send/));
    await see(own, /^(Done: Send 0\.1 BNB|Send 0\.1 BNB to \S+: confirmed\.)/);
    expect(await own.getByLabel("Amount").inputValue()).to.equal("");
    await items;
    await open(own, "Wallet");
    for (const place of ["On Home", "Game balance"]) {
      await balance(own, place)
        .getByText(/Item #1 \(game \d+\)× 2$/)
        .waitFor(SLOW);
    }
    await own.goto("/account");
    await act(button(own, "Second"));
    await context.unrouteAll({ behavior: "ignoreErrors" });
    await guest.leave();
    await open(page, "Wallet");
    await see(balance(page, "Game balance"), /^2 BNB/);
    for (const place of ["On Home", "Game balance"]) {
      await balance(page, place)
        .getByText(/Item #1 \(game \d+\)× 2$/)
        .waitFor(SLOW);
    }
  });

  it("keeps the earn, bridge and wallet pages accessible at 200% zoom, and renders HTML in a token name as text", async () => {
    await page.route("**/network", async (route) =>
      route.fulfill({ body: (await (await route.fetch()).text()).replace("FROST", MARKUP) }),
    );
    // Without the journal, transfers are found by the index.
    await page.evaluate(
      "Object.keys(localStorage).filter((key) => key.startsWith('transactions')).forEach((key) => localStorage.removeItem(key))",
    );
    await page.emulateMedia({ reducedMotion: "reduce" });
    await page.setViewportSize({ width: 640, height: 450 });
    for (const [path, text] of [
      ["/earn", "Your positions"],
      ["/wallet/bridge", "Estimated time"],
      ["/wallet", `100 ${MARKUP}`],
    ] as const) {
      await page.goto(path);
      await see(page, text);
      await expectAccessible(page);
      expect(await page.evaluate("document.documentElement.scrollWidth"), path).to.be.at.most(640);
    }
    await page.unrouteAll({ behavior: "wait" });
    await page.setViewportSize({ width: 1280, height: 900 });
  });

  it("fails a bridge transfer if the fee rises between quote and signature, and then sends it at the new fee", async () => {
    const send = await fillBridge(page, "COS: Home → Remote", "30");
    await see(page, "Simulation passed on both chains.");
    await see(page, /^about \d+ (second|minute)s?$/);
    restore = resetFee;
    during(SEND, raiseFee);
    await pay(send);
    await page.getByRole("alert").getByText("does not match the current bridge fee").waitFor(SLOW);
    wallet.onPrompt = () => undefined;
    await see(page, "0.0001 BNB");
    await sendAcross(send);
    await position(page, "30 COS to Remote").getByText("Arrived.").waitFor(SLOW);
    expect(await local.tokens.cos.remote.balanceOf(wallet.key.address)).to.equal(parseEther("30"));
    expect(signings()).to.deep.equal([SIGN, SEND, SIGN, SEND]);
  });

  it("claims a withdrawal from L2 once it is final", async () => {
    const held = () => local.tokens.cos.home.balanceOf(wallet.key.address);
    const before = await held();
    await button(page, "Claim 5 COS").waitFor(SLOW);
    await act(button(page, "Claim 5 COS"));
    expect(await held()).to.equal(before + parseEther("5"));
  });
});
