import "../play.css";
import "./invitation.css";
import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import type { HostedGame } from "../../../../../protocol/api/hostedGames";
import { INVITATION_ID, invitationPath, type Invitation } from "../../../../../protocol/api/invitations";
import { settingsOf } from "../../../../../protocol/api/lobby";
import { chatNote } from "../../../account/chatAccount";
import { NotificationSwitch } from "../../../account/NotificationSwitch";
import { becomePlayer } from "../../../account/player";
import { PlayerLink, nameOf } from "../../../account/PlayerLink";
import { remembered } from "../../../account/remembered";
import { onChange } from "../../../chain/changes";
import { fileUrl, localize, useGame } from "../../../chain/games";
import { readAgain, useCachedQuery } from "../../../chain/queries";
import { clockText, wagerText, useOffered } from "../../../chain/tableSettings";
import { ActionForm, Failure } from "../../../chain/useAction";
import { t } from "../../../ui/language";
import { Lazy } from "../../../ui/Lazy";
import { NoSuchPage } from "../../../ui/NoSuchPage";
import { Empty, Pending, Section, Title } from "../../../ui/parts";
import { momentText } from "../../../ui/text";
import { AddFunds, Equip } from "../lobby/SeatCard";
import { Preload, joiningText } from "../lobby/Waiting";
import { RulesList } from "../RulesList";
import { readInvitations } from "../../invitations/inbox";
import { confirmInvitation, readiness, sendAction } from "../../invitations/invite";
import { useMeeting } from "./useMeeting";

/** The polling interval for what no notification reports, which is that an invitation has expired. */
const EXPIRY_MS = 120_000;

const inviteFriends = async () => (await import("../../friends/InviteFriends")).InviteFriends;

interface InvitationProps {
  readonly invitation: Invitation;
  readonly game: HostedGame;
}

/** Page of an invitation, on which its host shares it, its guests accept it, and all of them wait for each other. */
export const InvitationPage = ({ id }: { readonly id: string }) =>
  INVITATION_ID.test(id) ? <Loading key={id} id={id} /> : <NoSuchPage />;

function Loading({ id }: { readonly id: string }) {
  const host = useSignal<string | undefined>(undefined);
  const query = useCachedQuery(`invitation ${id}`, () => readInvitations([id]), {
    topics: [host.value],
    everyMs: () => EXPIRY_MS,
    keepsLast: true,
  });
  const [invitation] = query.value ?? [];
  useEffect(() => {
    host.value = invitation?.host;
    // Queries pause in a hidden tab, but this tab's title is what calls its host back.
    return invitation && onChange(invitation.host, () => void (document.hidden && readAgain()));
  }, [invitation?.host]);
  if (query.value === undefined) return <Pending of={query} />;
  if (invitation !== undefined) return <WithGame invitation={invitation} />;
  return (
    <div class="column">
      <Title text={t("This invitation has expired")} back="/" />
      <Empty text={t("Invitations last a day. Ask for a new link, or start a game of your own.")}>
        <a class="button primary" href="/">
          {t("Choose a game")}
        </a>
      </Empty>
    </div>
  );
}

function WithGame({ invitation }: Pick<InvitationProps, "invitation">) {
  const query = useGame(invitation.settings.gameId);
  return query.value === undefined ? <Pending of={query} /> : <Card invitation={invitation} game={query.value} />;
}

function Card({ invitation, game }: InvitationProps) {
  const { host, guests, players, settings, state, expires } = invitation;
  const me = remembered.value?.address.toLowerCase();
  const { name } = localize(game.manifest);
  const title =
    me !== host
      ? t("{name} invites you to play {game}", { name: nameOf(host), game: name })
      : players && state === "open"
        ? t("Your invitation was accepted")
        : t("Your invitation to {game}", { game: name });
  return (
    <div class="column invitation" data-stake={settings.stake}>
      <Title text={title} />
      <section class="seat-card" aria-label={t("Invitation")}>
        <div class="invitation-game">
          <img src={fileUrl(game.manifest.picture)} alt="" width="120" height="80" />
          <div>
            <strong>{name}</strong>
            <span>{t("{stake} · {seats} players", { stake: wagerText(settings), seats: settings.seats })}</span>
          </div>
        </div>
        <ul class="invitation-players" aria-label={t("Players")}>
          {[host, ...guests].map((owner) => (
            <li key={owner}>
              <PlayerLink owner={owner} />
            </li>
          ))}
        </ul>
        <Status invitation={invitation} game={game} me={me} />
        {state === "open" && (
          <p class="muted">
            {clockText(settings, game)} {t("The link expires on {time}.", { time: momentText(expires) })}
          </p>
        )}
      </section>
      <Section title={t("Rules")}>
        <RulesList manifest={game.manifest} />
      </Section>
    </div>
  );
}

function Status({ invitation, game, me }: InvitationProps & { readonly me: string | undefined }) {
  const { id, host, guests, players, settings, state, table } = invitation;
  const { isReady, stage, problem } = useMeeting(invitation, game);
  const item = useSignal("0");
  const offered = useOffered(game, settings.seats)?.map((each) => JSON.stringify(settingsOf(each)));
  const isPlayer = [host, ...guests].some((owner) => owner === me);
  if (stage === "sitting") return <h2 aria-live="polite">{joiningText(stage)}</h2>;
  if (state === "started") return <Closed text={t("This game has started.")} game={game} table={table} />;
  if (state === "cancelled") return <Closed text={t("This invitation was cancelled.")} game={game} />;
  if (players && me && !isPlayer) return <Closed text={t("Someone else has accepted this invitation.")} game={game} />;
  if (offered?.includes(JSON.stringify(settingsOf(settings))) === false) {
    return <Closed text={t("This invitation is for a table that this site does not support.")} game={game} />;
  }
  const join = async () => void (await confirmInvitation({ type: "join", id }, settings, BigInt(item.value)));
  const leave = async (): Promise<void> => {
    readiness.value = undefined;
    const player = await becomePlayer({ ...settings, stake: "0" }, new AbortController().signal);
    await sendAction(player, { type: "leave", id }, settings);
  };
  const mustConfirm = !isPlayer || (players !== undefined && !isReady);
  return (
    <>
      {isPlayer && <Preload game={game} />}
      {mustConfirm && offered ? (
        <>
          {isPlayer && <p>{t("Everyone has accepted. The game starts when all players are on this page.")}</p>}
          {!isPlayer && players && <p>{t("All seats are taken. If one of them is yours, sign in to play.")}</p>}
          <ActionForm look="primary" label={isPlayer ? t("Start game") : t("Join game")} action={join} />
          {game.manifest.items.length > 0 && <Equip game={game} value={item} />}
          <AddFunds wager={BigInt(settings.stake)} hasFailed={problem !== undefined} />
          <Failure problem={problem} />
        </>
      ) : mustConfirm ? null : me === host && !players ? (
        <Share link={location.origin + invitationPath(id)} game={game} />
      ) : (
        <Absent invitation={invitation} me={me} status={joiningText(stage)} />
      )}
      {isPlayer && (
        <ActionForm look="plain" label={me === host ? t("Cancel invitation") : t("Give up my seat")} action={leave} />
      )}
    </>
  );
}

interface AbsentProps extends Pick<InvitationProps, "invitation"> {
  readonly me: string | undefined;
  readonly status: string | undefined;
}

/** Tells a player who is present what the game is waiting for. */
function Absent({ invitation: { players, settings }, me, status }: AbsentProps) {
  const name = nameOf(players?.find((owner) => owner !== me) ?? "");
  const waiting = !players
    ? t("Waiting for more players to accept…")
    : settings.seats === 2
      ? t("Waiting for {name} to open this page…", { name })
      : t("Waiting for the others to open this page…");
  return (
    <>
      <h2 aria-live="polite">{status ?? waiting}</h2>
      <p>
        {t("The game starts only when everyone is here. You can leave, and come back from your inbox.")}{" "}
        {settings.stake !== "0" && t("You are not charged until then.")}
      </p>
    </>
  );
}

function Share({ link, game }: { readonly link: string; readonly game: HostedGame }) {
  const isCopied = useSignal(false);
  const share = async (): Promise<void> => {
    // Closing the share dialog is not an error.
    if (typeof navigator.share === "function") {
      return navigator.share({ title: localize(game.manifest).name, url: link }).catch(() => undefined);
    }
    await navigator.clipboard.writeText(link);
    isCopied.value = true;
  };
  return (
    <>
      <h2>{t("Send this link to your friend")}</h2>
      <p class="link" data-invitation>
        {link}
      </p>
      <ActionForm look="primary" label={isCopied.value ? t("Copied") : t("Share link")} action={share} />
      <p>{t("You can close this page. Your inbox shows when the invitation is accepted.")}</p>
      <NotificationSwitch label={game.manifest.live ? t("Notify me when it is accepted") : undefined} />
      {chatNote() !== null && <Lazy isQuiet load={inviteFriends} props={{ link }} />}
    </>
  );
}

interface ClosedProps extends Pick<InvitationProps, "game"> {
  readonly text: string;
  readonly table?: string | undefined;
}

const Closed = ({ text, game, table }: ClosedProps) => (
  <>
    <h2 aria-live="polite">{text}</h2>
    <div class="actions">
      <a class="button primary" href={table === undefined ? `/play/${game.path}` : `/table/${table}`}>
        {table === undefined ? t("Find an opponent") : t("Open the table")}
      </a>
    </div>
  </>
);
