import "./savings.css";
import { useLocation } from "preact-iso/router";
import { AccountFrame, type AccountProps } from "../../../account/AccountFrame";
import { UserFacingError } from "../../../ui/userFacingError";
import { gather } from "../../../chain/position";
import type { ConnectedAccount } from "../../../chain/transact";
import { useCachedQuery } from "../../../chain/queries";
import { Pending, Row, Section } from "../../../ui/parts";
import { shortHex } from "../../../ui/text";
import { titleOf } from "./Banner";
import type { Change } from "./joint";
import { RulesForm } from "./RulesForm";
import { readWaiting, type Waiting } from "./savings";
import { ownSafes, setUp } from "./setUp";
import { MAX_WATCHED, note, notesOf, saverOf, watchedBy } from "./watched";
import { t } from "../../../ui/language";

export const SavingsPage = () => <AccountFrame title={t("Savings")} back="/wallet" Content={List} />;

/**
 * Finds an account's savings Safes. Those that the account set up itself on another device are accepted automatically.
 */
async function find({ site, address }: ConnectedAccount) {
  const ownedOf = (safes: readonly string[]) =>
    gather(safes, async (safe) => {
      const waiting = await readWaiting(site, safe);
      return waiting?.owners.includes(address) ? [waiting] : [];
    });
  const own = (await ownSafes(site, address)).filter(({ isUsed }) => isUsed).map(({ safe }) => safe.toLowerCase());
  for (const { safe } of await ownedOf(own.filter((each) => !(each in notesOf(address))))) note(address, safe, []);
  const [watched, saver] = await Promise.all([watchedBy(address), saverOf(address).catch(() => undefined)]);
  const named = [saver?.accepted, saver?.invited].flatMap((safes = []) => safes.slice(0, MAX_WATCHED));
  const others = [...new Set([...own, ...named])];
  return {
    watched: await ownedOf(watched),
    others: await ownedOf(others.filter((safe) => !watched.includes(safe))),
  };
}

function List({ user }: AccountProps) {
  const { site, address } = user;
  const { route } = useLocation();
  const read = () =>
    find(user).catch((error: unknown) => {
      if (error instanceof UserFacingError && error.code === "NO_SAFE") return error.message;
      throw error;
    });
  const query = useCachedQuery(`savings of ${address}`, read);
  const { value } = query;
  if (typeof value === "string") return <p class="problem">{value}</p>;
  if (value === undefined) return <Pending of={query} source={site.home.name} />;
  const submit = async (change: Change): Promise<void> => {
    const safe = await setUp(user, change);
    note(address, safe, []);
    route(`/wallet/savings/${safe}`);
  };
  const form = <RulesForm site={site} label={t("Set up savings")} submit={submit} />;
  return (
    <div class="column savings">
      <Rows of={value.watched} account={address} />
      {value.watched.some(({ key }) => key === address) ? (
        <details>
          <summary>{t("Set up another savings account")}</summary>
          {form}
        </details>
      ) : (
        <section>
          <p>
            {t(
              "A savings account protects your funds if your key is lost or stolen. You can spend up to a daily limit right away. Larger payments are delayed, so your recovery partners can cancel them. Partners cannot spend your funds while you stay active.",
            )}
          </p>
          {form}
        </section>
      )}
      {value.others.length > 0 && (
        <Section title={t("Not accepted")}>
          <p class="muted">{t("Anyone can add you to a Safe. You get no alerts for these.")}</p>
          <Rows of={value.others} account="" />
        </Section>
      )}
    </div>
  );
}

const Rows = ({ of, account }: { readonly of: readonly Waiting[]; readonly account: string }) =>
  of.length === 0 ? null : (
    <ul class="rows">
      {of.map((each) => (
        <Row
          key={each.safe}
          title={<a href={`/wallet/savings/${each.safe}`}>{titleOf(each, account)}</a>}
          detail={<code>{shortHex(each.safe)}</code>}
        />
      ))}
    </ul>
  );
