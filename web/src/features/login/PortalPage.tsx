import { useSignal } from "@preact/signals";
import { isAddress } from "ethers";
import { useEffect } from "preact/hooks";
import type { HostedGame } from "../../../../protocol/api/hostedGames";
import { IDENTITY_PATH, demandsKey, type Greeting } from "../../../../protocol/api/identity";
import { isRegisteredRedirect, recipientOf } from "../../../../protocol/game/redirects";
import { GAME_KEY_SECONDS, grantGameKey } from "../../../../sdk/site/gameKey";
import { after } from "../../../../sdk/site/layer1";
import { Devices } from "../../account/Devices";
import { connectedAccount, requireAccount } from "../../account/connectedAccount";
import { SiteFrame } from "../../account/AccountFrame";
import { playerText } from "../../account/PlayerName";
import { useGame, localize } from "../../chain/games";
import { nativeToken } from "../../chain/networkState";
import { useCachedQuery } from "../../chain/queries";
import { AmountField, Terms } from "../../ui/fields";
import { t } from "../../ui/language";
import { Pending } from "../../ui/parts";
import { durationText, exactAmount, momentText } from "../../ui/text";
import { readAmountOrZero } from "../../ui/typedAmount";
import { ActionForm, Failure } from "../../chain/useAction";
import { PROVIDER_NAMES, askIdentity, finishLogin, prove, rethrow, visitProvider, wayBack } from "./identity";

/** A game's login request, whose redirect URI is listed in the game's manifest. */
interface Request {
  readonly game: HostedGame;
  readonly query: string;
  /** The origin of the redirect URI, or its scheme if it leads to an installed app. */
  readonly origin: string;
  /** Address of the key that the game wants authorized, or null if it requests only a login. */
  readonly key: string | null;
  /** The wager budget requested for the key, in wei. */
  readonly budget: bigint;
}

/**
 * Authorization page where a game hosted on another origin requests a login and, optionally, a key with a wager budget.
 */
export const PortalPage = () => (
  <SiteFrame title={t("Log in to a game")}>
    <Checked />
  </SiteFrame>
);

function Checked() {
  const query = location.search.slice(1);
  const asked = new URLSearchParams(query);
  const id = asked.get("client_id") ?? "0";
  const redirect = asked.get("redirect_uri") ?? "";
  const key = asked.get("key");
  const result = useGame(id);
  const { value: game, failure } = result;
  if (game === undefined && failure !== "UNKNOWN") return <Pending of={result} />;
  const registered = game?.manifest.redirects ?? [];
  if (
    game === undefined ||
    `${game.id}` !== id ||
    !isRegisteredRedirect(registered, redirect) ||
    // A key needs the registered port, because another local server, such as an IPFS gateway, may serve anyone's pages.
    (key !== null && !registered.includes(redirect)) ||
    new URL(redirect).origin === location.origin
  ) {
    return <Failure problem={t("This link redirects to a page that the game has not registered. Do not trust it.")} />;
  }
  const origin = recipientOf(redirect);
  const budget = asked.get("budget") ?? "0";
  if (key !== null && !(isAddress(key) && /^\d{1,24}$/.test(budget))) {
    return <Failure problem={t("This game’s login request is invalid. Contact its developer.")} />;
  }
  if (key !== null && !hasComeFrom(origin)) {
    return (
      <Failure
        problem={t("This link requests a key, but you did not come from {origin}. Start the login from there.", {
          origin,
        })}
      />
    );
  }
  return (
    <Question
      key={query}
      request={{ game, query, origin, key, budget: key !== null && game.isListed ? BigInt(budget) : 0n }}
    />
  );
}

/**
 * Returns true if the user navigated to this exact URL from a page on `origin`. The check is needed because anyone can
 * craft a link that combines a real game's ID with their own key.
 */
const hasComeFrom = (origin: string): boolean =>
  `${document.referrer}/`.startsWith(`${origin}/`) &&
  performance.getEntriesByType("navigation")[0]?.name === location.href;

function Question({ request }: { readonly request: Request }) {
  const { game, query, origin, key } = request;
  const { value: greeting, failure } = useCachedQuery(`login ${query}`, () =>
    askIdentity<Greeting>("challenge", { query }),
  );
  const rejection = greeting?.rejection && wayBack(query, greeting.rejection);
  // Redirect automatically only for listed games, because anyone can register a game.
  useEffect(() => void (rejection && game.isListed && location.replace(rejection)), [rejection]);
  const state = new URLSearchParams(query).get("state");
  const declined = { error: "access_denied", iss: location.origin + IDENTITY_PATH, ...(state !== null && { state }) };
  const account = connectedAccount.value && { [t("Account")]: playerText(connectedAccount.value.address) };
  const isFaulty = Boolean(rejection) || failure === "REQUEST_REJECTED";
  const providers = key !== null || demandsKey(query) || isFaulty ? [] : (greeting?.providers ?? []);
  const isWebsite = origin.startsWith("https:");
  const recipient = { [isWebsite ? t("Website") : t("App on this device")]: origin };
  return (
    <div class="column stack">
      <Terms of={{ [t("Game")]: localize(game.manifest).name, ...recipient, ...account }} />
      {!isWebsite && (
        <p class="muted">
          {t("This site cannot verify which app is asking. Continue only if you just started this game.")}
        </p>
      )}
      {!game.isListed && (
        <p class="muted">{t("This game is not listed on this site. Anyone can publish a game under any name.")}</p>
      )}
      {isFaulty ? (
        <Failure problem={t("This game’s login request is invalid. Contact its developer.")} />
      ) : (
        <ByKey request={request} />
      )}
      {providers.map((provider) => (
        <ActionForm
          key={provider}
          label={t("Log in with {provider}", { provider: PROVIDER_NAMES[provider] })}
          action={() => visitProvider({ provider, query })}
        />
      ))}
      <a href={rejection || wayBack(query, `?${new URLSearchParams(declined)}`)}>
        {t("Return to the game without logging in")}
      </a>
    </div>
  );
}

function ByKey({ request: { game, query, origin, key, budget: asked } }: { readonly request: Request }) {
  const user = connectedAccount.value;
  const typed = useSignal(exactAmount(asked, nativeToken()));
  const isFull = useSignal(false);
  const logIn = async (): Promise<void> => {
    if (user === undefined) return void (await requireAccount());
    const { site, review } = user;
    const budget = readAmountOrZero(typed.value, nativeToken());
    const expiry = key === null ? 0n : await after(site.server, GAME_KEY_SECONDS);
    if (budget > 0n) {
      await review({
        title: t("Allow {name} to wager your funds", { name: localize(game.manifest).name }),
        to: origin,
        budget: { ...nativeToken(), amount: budget },
        when: t("Until {time}.", { time: momentText(expiry) }),
        warning: t("The game can wager and lose your funds up to this spending limit. It cannot access the rest."),
      });
    }
    const { proof, owner } = await prove(user, query);
    if (key !== null) {
      await grantGameKey(site.server, site.network, owner, { key, gameId: game.id, budget, expiry }).catch((error) => {
        isFull.value ||= error.code === "NO_FREE_SLOT";
        rethrow(error);
      });
    }
    await finishLogin(query, { proof });
  };
  return (
    <>
      <p>
        {key === null
          ? t("The game will see your address. It cannot move your funds.")
          : t("The game will see your address and can play this game on your behalf for {time}.", {
              time: durationText(GAME_KEY_SECONDS),
            })}
      </p>
      <ActionForm look="primary" label={user ? t("Log in") : t("Sign in or sign up")} action={logIn}>
        {asked > 0n && (
          <AmountField
            label={t("Spending limit in {symbol} (leave empty for free games only)", nativeToken())}
            value={typed}
            unit={nativeToken()}
            max={asked}
          />
        )}
      </ActionForm>
      {isFull.value && user && <Devices user={user} />}
    </>
  );
}
