import { isStaying, tallyOf } from "../../../../protocol/apps/cover/club";
import { AccountField, useTypedAccount } from "../../account/AccountField";
import { PlayerName, playerText } from "../../account/PlayerName";
import { useCachedQuery } from "../../chain/queries";
import { t } from "../../ui/language";
import { Age, Row, Section } from "../../ui/parts";
import { amountText, momentText } from "../../ui/text";
import { ActionForm } from "../../chain/useAction";
import { admit, expel } from "./acts";
import { readCandidates, type Person } from "./clubs";
import { StatusBadge, type ClubProps } from "./parts";

/** Lists a club's members with their balances, its candidates, and the open motions to admit or expel someone. */
export function Members({ site, club, me }: ClubProps) {
  const query = useCachedQuery(`candidates ${club.id} ${club.now}`, () => readCandidates(site, club), {
    keepsLast: true,
  });
  const isNew = ({ address }: Person) => club.members.every((member) => member.address.toLowerCase() !== address);
  const people = [...club.members, ...(query.value ?? []).filter(isNew)];
  const voter = me && isStaying(me) ? me.user : undefined;
  const typed = useTypedAccount(site);
  return (
    <Section title={t("Club members")}>
      <ul class="rows">
        {people.map((person) => (
          <Row
            key={person.address}
            title={
              <a href={`/players/${person.address}`}>
                <PlayerName address={person.address} />
              </a>
            }
            detail={amountText(person.balance, club.token)}
          >
            <StatusBadge of={person} />
          </Row>
        ))}
      </ul>
      <Age of={query} />
      {people.map((person) => (
        <Motion key={person.address} site={site} club={club} me={me} person={person} />
      ))}
      {voter && (
        <details>
          <summary>{t("Add a member")}</summary>
          <ActionForm
            label={t("Vote to admit")}
            action={async () => admit(voter, club, (await typed.resolve()).address)}
          >
            <AccountField label={t("New member")} of={typed} />
          </ActionForm>
        </details>
      )}
      {voter && (
        <details>
          <summary>{t("Expel a member")}</summary>
          <ul class="rows">
            {club.members
              .filter((member) => isStaying(member) && member.address !== me?.address)
              .map(({ address }) => (
                <Row key={address} title={<PlayerName address={address} />}>
                  <ActionForm label={t("Vote to expel")} action={() => expel(voter, club, address)} />
                </Row>
              ))}
          </ul>
        </details>
      )}
    </Section>
  );
}

function Motion({ club, me, person }: ClubProps & { readonly person: Person }) {
  const tally = tallyOf(person, club.members, club.now);
  if (tally.votes === 0 || person.status === "leaving") return null;
  const values = { ...tally, account: playerText(person.address), time: momentText(person.motionEndsAt) };
  const [act, label, text] = isStaying(person)
    ? [
        expel,
        t("Vote to expel"),
        t("Expel {account}? Votes: {votes} of {needed} needed. Voting ends on {time}.", values),
      ]
    : [
        admit,
        t("Vote to admit"),
        t("Admit {account}? Votes: {votes} of {needed} needed. Voting ends on {time}.", values),
      ];
  // A member who has already voted may vote again only to trigger a recount after other members have left.
  const mayVote = me && isStaying(me) && (tallyOf(person, [me], club.now).votes === 0 || tally.votes >= tally.needed);
  return (
    <div class="panel">
      <p key={text}>{text}</p>
      {mayVote && <ActionForm label={label} action={() => act(me.user, club, person.address)} />}
    </div>
  );
}
