import { isAddress } from "ethers";
import { useSignal } from "@preact/signals";
import { useLocation } from "preact-iso/router";
import { grantGameKey } from "../../../sdk/site/gameKey";
import { after } from "../../../sdk/site/layer1";
import { UserFacingError, dynamicCode } from "../ui/userFacingError";
import { useGame, localize } from "../chain/games";
import { nativeToken } from "../chain/networkState";
import { NoSuchPage } from "../ui/NoSuchPage";
import { DecimalField, Terms } from "../ui/fields";
import { t } from "../ui/language";
import { Skeleton } from "../ui/parts";
import { momentText } from "../ui/text";
import { readAmountOrZero } from "../ui/typedAmount";
import { ActionForm } from "../chain/useAction";
import { l2Signer } from "../chain/layer2";
import { AccountFrame, type AccountProps } from "./AccountFrame";
import { requireWagerAllowed } from "./wagerRules";

const DAY_SECONDS = 86_400;
const REJECTIONS: Readonly<Record<string, string>> = {
  FOREIGN_KEY: t("This game requested a key that does not belong to it. No access was granted."),
  NO_FREE_SLOT: t("Your account already has the maximum of four keys. Revoke one on the Account page."),
};

/**
 * The page that `cos-gamenet bridge` links to. It grants a local program a session key that is limited to one game, a
 * budget and one day.
 */
export const GrantPage = () => <AccountFrame title={t("Authorize a game client")} back="/account" Content={Grant} />;

function Grant({ user }: AccountProps) {
  const { key = "", game: path = "0" } = useLocation().query;
  const { value: game, failure } = useGame(path);
  const typed = useSignal("");
  const { site, address, review } = user;
  if (!isAddress(key) || failure === "UNKNOWN" || game?.id === 0) return <NoSuchPage />;
  if (game === undefined) return <Skeleton />;
  const { name } = localize(game.manifest);
  const action = async (): Promise<string> => {
    const budget = readAmountOrZero(typed.value, nativeToken());
    await requireWagerAllowed(address, budget);
    const expiry = await after(site.server, DAY_SECONDS);
    await review({
      title: t("Authorize a client to play {name}", { name }),
      to: key,
      when: t("Until {time}.", { time: momentText(expiry) }),
      budget: { ...nativeToken(), amount: budget },
      warning: t(
        "Confirm only if this link came from a game client on your own device. The client can wager and lose your funds, up to the spending limit.",
      ),
    });
    const owner = { address, signer: () => l2Signer(user) };
    await grantGameKey(site.server, site.network, owner, { key, expiry, budget, gameId: game.id }).catch((cause) => {
      const sentence = REJECTIONS[cause.code];
      throw sentence === undefined ? cause : new UserFacingError(dynamicCode(cause.code), sentence, { cause });
    });
    return t("Game client authorized");
  };
  return (
    <div class="column">
      <ActionForm look="primary" label={t("Authorize for 1 day")} action={action}>
        <Terms of={{ [t("Game")]: name }} />
        {game.isListed && site.network.wagers?.enabled !== false && (
          <DecimalField
            label={t("Spending limit in {symbol} (leave empty for free games only)", nativeToken())}
            value={typed}
          />
        )}
      </ActionForm>
    </div>
  );
}
