import "../play.css";
import "./invitation.css";
import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import type { HostedGame } from "../../../../../protocol/api/hostedGames";
import { INVITATION_ID, invitationPath, ticketOf, type Invitation } from "../../../../../protocol/api/invitations";
import { READY_CHECK_PATH, poolOf, settingsOf, type ReadyCheck } from "../../../../../protocol/api/lobby";
import { ask } from "../../../../../sdk/site/server";
import { chatNote } from "../../../account/chatAccount";
import { NotificationSwitch } from "../../../account/NotificationSwitch";
import { becomePlayer } from "../../../account/player";
import { nameOf } from "../../../account/PlayerLink";
import { playerAddress, remembered } from "../../../account/remembered";
import { onChange } from "../../../chain/changes";
import { fileUrl, localize, useGame } from "../../../chain/games";
import { server } from "../../../chain/networkState";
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
import { reviewedTerms } from "../../invitations/reviewedTerms";
import { Seats, noteText, waitingText } from "./ReadyStatus";
import { JoinForm } from "./JoinForm";
import { useReadiness } from "./useReadiness";

/** How often to poll for an invitation's expiry, and for its ready check in case a notification is lost. */
const POLL_MS = { expiry: 120_000, check: 15_000 } as const;

const inviteFriends = async () => (await import("../../friends/InviteFriends")).InviteFriends;

interface InvitationProps {
  readonly invitation: Invitation;
  readonly check: ReadyCheck | undefined;
  readonly game: HostedGame;
}

/** Reads an invitation and, once all its seats are accepted, its ready check. Returns null if it has expired. */
async function readInvitation(id: string): Promise<Omit<InvitationProps, "game"> | null> {
  const [invitation] = await readInvitations([id]);
  if (invitation === undefined) return null;
  const ticket = invitation.state === "open" ? ticketOf(invitation) : undefined;
  const query = ticket && new URLSearchParams({ pool: poolOf(ticket) });
  return { invitation, check: query && (await ask<ReadyCheck>(server, `${READY_CHECK_PATH}?${query}`)) };
}

/** Page of an invitation, on which its host shares it, its invitees accept it, and all of them wait for each other. */
export const InvitationPage = ({ id }: { readonly id: string }) =>
  INVITATION_ID.test(id) ? <Loading key={id} id={id} /> : <NoSuchPage />;

function Loading({ id }: { readonly id: string }) {
  const host = useSignal<string | undefined>(undefined);
  const query = useCachedQuery(`invitation ${id}`, () => readInvitation(id), {
    topics: [host.value],
    everyMs: (found) => (found?.check ? POLL_MS.check : POLL_MS.expiry),
    keepsLast: true,
  });
  const invitation = query.value?.invitation;
  useEffect(() => {
    host.value = invitation?.host;
    // Queries pause in a hidden tab, but this tab's title is what calls its host back.
    return invitation && onChange(invitation.host, () => void (document.hidden && readAgain()));
  }, [invitation?.host]);
  if (query.value === undefined) return <Pending of={query} />;
  if (query.value !== null) return <WithGame {...query.value} />;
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

function WithGame(props: Omit<InvitationProps, "game">) {
  const query = useGame(props.invitation.settings.gameId);
  return query.value === undefined ? <Pending of={query} /> : <Card {...props} game={query.value} />;
}

function Card({ invitation, check, game }: InvitationProps) {
  const { host, players, settings, state, expires } = invitation;
  const me = playerAddress();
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
        <Seats invitation={invitation} check={check} />
        <Status invitation={invitation} check={check} game={game} me={me} />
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

function Status({ invitation, check, game, me }: InvitationProps & { readonly me: string | undefined }) {
  const { id, host, invitees, players, settings, state, table } = invitation;
  const item = useSignal((me && reviewedTerms(me, id, settings)?.item) ?? "0");
  const offered = useOffered(game, settings.seats)?.map((each) => JSON.stringify(settingsOf(each)));
  const isPlayer = [host, ...invitees].some((owner) => owner === me);
  const own = useReadiness(invitation, game, isPlayer, BigInt(item.value));
  // Another player can report the start before this page has confirmed its own seat.
  const isEntering = own.hasStarted || (state === "started" && own.stage === "sitting");
  if (state === "started" && !isEntering) {
    return <Closed text={t("This game has started.")} game={game} table={table} />;
  }
  if (state === "cancelled") return <Closed text={t("This invitation was cancelled.")} game={game} />;
  const guestHint =
    settings.stake === "0" &&
    t("If you accepted as a guest, open this link in the same browser or app, or ask for a new invitation.");
  if (players && me && !isPlayer) {
    return (
      <>
        <Closed text={t("Someone else has accepted this invitation.")} game={game} />
        {guestHint && <p>{guestHint}</p>}
      </>
    );
  }
  if (offered?.includes(JSON.stringify(settingsOf(settings))) === false) {
    return <Closed text={t("This invitation is for a table that this site does not support.")} game={game} />;
  }
  const join = async () => void (await confirmInvitation({ type: "join", id }, settings, BigInt(item.value)));
  const leave = async (): Promise<void> => {
    readiness.value = undefined;
    const player = await becomePlayer({ ...settings, stake: "0" }, new AbortController().signal, true);
    await sendAction(player, { type: "leave", id }, settings);
  };
  const equip = remembered.value && game.manifest.items.length > 0 && <Equip game={game} value={item} />;
  const addFunds = <AddFunds wager={BigInt(settings.stake)} hasFailed={own.problem !== undefined} />;
  if (!isPlayer) {
    return offered === undefined ? null : (
      <>
        {players && (
          <p>
            {t("All seats are taken. If one of them is yours, sign in to play.")} {guestHint}
          </p>
        )}
        <JoinForm invitation={invitation} join={join} />
        {equip}
        {addFunds}
      </>
    );
  }
  const isSharing = me === host && !players;
  const isReady = own.isReady || isEntering;
  const isLocked = isReady || own.isBusy || offered === undefined;
  const connection = own.stage === "offline" || own.stage === "loading" ? joiningText(own.stage) : undefined;
  return (
    <>
      <Preload game={game} />
      {isSharing ? (
        <Share link={location.origin + invitationPath(id)} game={game} isFree={settings.stake === "0"} />
      ) : (
        <div class="ready-check">
          <h2 aria-live="polite">{isEntering ? t("Starting the game…") : waitingText({ invitation, check }, me)}</h2>
          {/* The button stays when the player is ready, so that a second tap cannot reach the one below it. */}
          <button
            class={isReady ? "" : "primary"}
            aria-disabled={isLocked}
            aria-busy={own.isBusy}
            onClick={() => isLocked || own.confirm()}
          >
            {connection ?? (isReady ? t("You are ready") : t("I’m ready"))}
          </button>
          <p role="status">{noteText({ invitation, check })}</p>
          <div inert={isLocked}>{equip}</div>
        </div>
      )}
      <div inert={isEntering}>
        <ActionForm look="plain" label={me === host ? t("Cancel invitation") : t("Give up my seat")} action={leave} />
      </div>
      {!isSharing && !isReady && addFunds}
      <Failure problem={own.problem} />
    </>
  );
}

interface ShareProps extends Pick<InvitationProps, "game"> {
  readonly link: string;
  readonly isFree: boolean;
}

function Share({ link, game, isFree }: ShareProps) {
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
      <p>
        {isFree
          ? t("Your friend needs no account.")
          : t("Your friend needs an account, unless you choose a free table.")}{" "}
        {t("You can close this page. Your inbox shows when the invitation is accepted.")}
      </p>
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
