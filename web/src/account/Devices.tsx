import { ZeroAddress } from "ethers";
import { ownKeyOf } from "../../../sdk/site/playerAccount";
import { useGame, localize } from "../chain/games";
import { useCachedQuery } from "../chain/queries";
import { t } from "../ui/language";
import { Age, Row, Section } from "../ui/parts";
import { amountText, dayText } from "../ui/text";
import { ActionForm } from "../chain/useAction";
import { accountsOf, sendOnLayer2, unitOf } from "../chain/layer2";
import type { AccountProps } from "./AccountFrame";
import { store } from "./owner";

/** Lists the session keys of the account. */
export function Devices({ user }: AccountProps) {
  const { site, address } = user;
  const read = () => Promise.all([accountsOf(site, address), ownKeyOf(site.network, address, store)]);
  const query = useCachedQuery(`keys ${address}`, read, { topics: [address] });
  const [accounts, own] = query.value ?? [];
  const keys = accounts?.flatMap(({ index, keys: slots }) =>
    slots.filter((key) => key.address !== ZeroAddress).map((key) => ({ ...key, account: index })),
  );
  return (
    <Section title={t("Devices and keys")}>
      <p class="muted">
        {t("Each key can play for you within its spending limit. If you lose a device, revoke its key.")}
      </p>
      <Age of={query} source={t("Layer 2")} />
      {keys?.length === 0 && <p>{t("No devices are authorized to play for you.")}</p>}
      <ul class="rows">
        {keys?.map(({ address: key, account, budget, asset, expiry, gameId }) => {
          const amount = amountText(budget, unitOf(site, asset));
          const day = dayText(expiry);
          const revoke = async (): Promise<string> => {
            await sendOnLayer2(user, { label: t("Revoke"), account }, (client) => client.revokeKey(key));
            return t("Key revoked");
          };
          return (
            <Row
              key={`${account} ${key}`}
              title={
                gameId !== 0n ? <GameName id={Number(gameId)} /> : key === own ? t("This browser") : t("Another device")
              }
              detail={t("Can wager {amount} more until {day}.", { amount, day })}
            >
              <ActionForm label={t("Revoke")} action={revoke} />
            </Row>
          );
        })}
      </ul>
    </Section>
  );
}

/** Shows a game's name together with its ID, because two games can have the same name. */
export function GameName({ id }: { readonly id: number }) {
  const game = useGame(id).value;
  return <>{t("{name} (game {id})", { name: game?.id === id ? localize(game.manifest).name : "", id })}</>;
}
