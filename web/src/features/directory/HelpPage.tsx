import type { ComponentChildren } from "preact";
import { useEffect } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { readyNetwork } from "../../chain/networkState";
import { t } from "../../ui/language";
import { Title } from "../../ui/parts";
import { durationText } from "../../ui/text";

/** Explains the site to a new player, and says where to find the operator, the developer guide and the source code. */
export function HelpPage() {
  const { links = {} } = readyNetwork() ?? {};
  // The browser cannot scroll to the fragment by itself, because this page is loaded after the navigation.
  useEffect(() => document.getElementById(location.hash.slice(1))?.scrollIntoView(), [useLocation().url]);
  return (
    <div class="column">
      <Title text={t("Help")} />
      <Topic id="how" title={t("How it works")}>
        <p>
          {t(
            "Each game’s rules are a smart contract. In a turn-based game, every move is published on the blockchain. Hidden moves, such as your dice, stay sealed in your browser until you reveal them.",
          )}
        </p>
        <p>
          {t(
            "Moves cost no gas, and there is nothing to install. After a turn-based game, select Verify to check it in your own browser.",
          )}
        </p>
        <p>
          {t(
            "At a fast table, you trust the game server with your wager, because it could ignore your move until your time runs out. At a protected table, you have time to send the move through the blockchain instead.",
          )}
        </p>
        <p>
          {t(
            "Real-time matches are different. This site referees them and publishes only the result, so you trust the site to referee fairly. Your page warns you if the result differs from the match that it showed you.",
          )}
        </p>
      </Topic>
      <Topic id="questions" title={t("Common questions")}>
        {questions().map(([question, answer]) => (
          <details key={question} class="formula">
            <summary>{question}</summary>
            <p>{answer}</p>
          </details>
        ))}
        <Links
          of={[
            ["/explorer/roles", t("Risks")],
            [links.terms, t("Terms")],
            [links.contact, t("Contact")],
          ]}
        />
      </Topic>
      <Topic id="build" title={t("Build a game")}>
        <p>
          {t(
            "Anyone can publish a game. You write the rules in Solidity and the board as a web page, and the site provides accounts, matchmaking and payouts. The tutorial is in the source code:",
          )}{" "}
          <code>docs/tutorials/first-game.md</code>
        </p>
        <Links of={[[links.developerGuide, t("Developer guide")]]} />
      </Topic>
      <Topic id="source" title={t("Source code")}>
        <p>
          {t(
            "This site runs COS GameNet, which is open source under the MIT license. To compare the site with your own build, run:",
          )}
        </p>
        <p>
          <code>{`npm run compare:web -- ${location.origin}`}</code>
        </p>
        <Links of={[[links.source, t("Source code")]]} />
        <a href="/licences.txt" target="_blank">
          {t("Licences")}
        </a>
      </Topic>
    </div>
  );
}

function questions(): readonly (readonly [question: string, answer: string])[] {
  const { wagers, challengeSeconds = 0 } = readyNetwork() ?? {};
  const age = wagers?.minimumAge && t("You must be at least {age} years old to wager.", { age: wagers.minimumAge });
  const wagering = t(
    "Every game has a free table. At other tables, each player wagers the same amount, and you can lose it. You always confirm a wager first.",
  );
  return [
    [
      t("Do I need an account?"),
      t(
        "Not for practice against a bot, or for a free game to which a friend invites you. For other games, create an account with a passkey, or connect a wallet. This site never gets your key.",
      ),
    ],
    [
      t("Does it cost anything?"),
      wagers?.enabled === false ? t("No. This site offers only free games.") : `${wagering} ${age ?? ""}`,
    ],
    [
      t("Am I playing a person or a bot?"),
      t(
        "This site’s bots are always labeled, and play only at free tables. Games against them do not count toward ratings, tournaments or quests.",
      ),
    ],
    [
      t("How do I get my money out?"),
      t(
        "Open Wallet and select Withdraw. Small amounts usually arrive within a minute. Larger amounts take {duration}.",
        { duration: durationText(challengeSeconds) },
      ),
    ],
    [
      t("What if I lose my device?"),
      t(
        "Sign in on another device with your synced passkey or your recovery phrase. Write the phrase down now, from the Account page, because nobody can restore your account without one of them.",
      ),
    ],
  ];
}

interface TopicProps {
  readonly id: string;
  readonly title: string;
  readonly children: ComponentChildren;
}

const Topic = ({ id, title, children }: TopicProps) => (
  <section id={id} aria-label={title}>
    <h2>{title}</h2>
    {children}
  </section>
);

/** A row of links, without those whose URL the operator has not configured. */
const Links = ({ of }: { readonly of: readonly (readonly [href: string | undefined, name: string])[] }) => (
  <p class="row">
    {of.map(
      ([href, name]) =>
        href && (
          <a key={name} href={href}>
            {name}
          </a>
        ),
    )}
  </p>
);
