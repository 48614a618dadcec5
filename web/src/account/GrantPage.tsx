import { isAddress } from "ethers";
import { useSignal } from "@preact/signals";
import { useLocation } from "preact-iso/router";
import { MAX_KEYS, SCOPE } from "../../../protocol/layer2/transactions/transactions";
import { askForCoins } from "../../../sdk/site/guest";
import { after } from "../../../sdk/site/layer1";
import { HolderError } from "../chain/holderError";
import { useGame, wordsOf } from "../play/games";
import { coin } from "../shell/networkState";
import { NoSuchPage } from "../shell/NoSuchPage";
import { AmountField, Terms } from "../ui/fields";
import { t } from "../ui/language";
import { Skeleton } from "../ui/parts";
import { exactText, momentText, parseAmount } from "../ui/text";
import { ActionForm } from "../ui/useAction";
import { accountsOf, balancesIn, ledgerAccount } from "../wallet/layer2";
import { HolderFrame, type HolderProps } from "./HolderFrame";

const DAY_SECONDS = 86_400;

/** The page that `cos-gamenet bridge` links to: it grants a program's key one game, a budget and a day. */
export const GrantPage = () => <HolderFrame title={t("Let a program play")} back="/account" Content={Grant} />;

function Grant({ holder }: HolderProps) {
  const { key = "", game: path = "0" } = useLocation().query;
  const [{ value: game, failure }, typed, { site, address, review }] = [useGame(path), useSignal(""), holder];
  if (!isAddress(key) || failure === "UNKNOWN" || game?.id === 0) return <NoSuchPage />;
  if (game === undefined) return <Skeleton />;
  const { name } = wordsOf(game.manifest);
  const action = async (): Promise<string> => {
    const budget = /^0?$/.test(typed.value.trim()) ? 0n : parseAmount(typed.value, coin());
    const expiry = await after(site.server, DAY_SECONDS);
    await review({
      ...{
        title: t("Let a program play {name}", { name }),
        to: key,
        when: t("Until {time}.", { time: momentText(expiry) }),
      },
      leaves: t("at most {amount}", { amount: exactText(budget, coin()) }),
      warning: t("Confirm only if a program on your own device has shown this link. It can lose the whole budget."),
    });
    if ((await accountsOf(site, address)).length === 0) await askForCoins(site.server, address);
    const accounts = await accountsOf(site, address);
    const [{ account = 0 } = {}] = balancesIn(accounts, 0);
    const others = accounts
      .find(({ index }) => index === account)
      ?.keys.filter((each) => each.expiry !== 0n && each.address !== key.toLowerCase());
    if (others?.length === MAX_KEYS)
      throw new HolderError("NO_FREE_SLOT", t("Your account has four keys already. Revoke one on its page."));
    await (
      await ledgerAccount(holder, account)
    ).grantKey({ key, expiry, budget, asset: 0, scope: SCOPE.Games, gameId: BigInt(game.id) });
    return t("The program may play now");
  };
  return (
    <div class="column">
      <ActionForm look="primary" label={t("Allow it for a day")} action={action}>
        <Terms of={{ [t("Game")]: name }} />
        {game.isListed && (
          <AmountField
            label={t("Budget for stakes; empty for free tables only")}
            value={typed}
            unit={coin()}
            held={undefined}
          />
        )}
      </ActionForm>
    </div>
  );
}
