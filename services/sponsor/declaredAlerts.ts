/* eslint-disable project/hints -- These texts go into alerts.yml and the reference, and no program prints them. */
import type { Alert } from "../../runtime/declared/alerts";

/** The alerts of the sponsor. */
export const SPONSOR_ALERTS: readonly Alert[] = [
  {
    name: "SponsorBudgetLow",
    severity: "warning",
    expression: "relayer_sponsor_budget_left_ratio < 0.1",
    summary: "The sponsor has spent more than 90% of today's budget for {{ $labels.purpose }}",
    meaning: "The sponsor has spent more than 90% of one of its daily budgets. The budgets reset at midnight UTC.",
    impact: "When the budget is used up, the sponsor stops paying for that purpose until the reset.",
    diagnosis:
      "The alert's `purpose` label is `accounts`, `gifts`, `exits`, `reverts`, `forces`, `quests` or `names`. Treat " +
      "`forces` as critical. It pays to force players' transactions through BSC, which is needed only when the " +
      "sequencer fails to post them.",
    fix:
      "For `forces`, check the sequencer. If demand has grown, raise `sponsor.dailyAccounts`, `sponsor.dailyGifts` " +
      "or `sponsor.dailyGas`. If a few IP addresses use most of the budget, lower `sponsor.accountsPerIp` or " +
      "`sponsor.ipPercent`, or raise `web.tokenDifficulty`.",
  },
  {
    name: "ExitsNotFilled",
    severity: "warning",
    expression: 'relayer_sponsor_exits{state="offered"} > 0',
    for: "15m",
    summary: "Fast withdrawals have been waiting for the sponsor for 15 minutes",
    meaning: "Fast withdrawals have been waiting for the sponsor to pay them for 15 minutes.",
    impact: "The players are still paid in full, but only after the challenge period.",
    diagnosis:
      "Compare the withdrawals with the sponsor's balance and with `sponsor.maxFastWithdrawal`. Also check whether " +
      "gas costs more than the withdrawal fee and the daily gas budget can cover. Fills also stop until midnight UTC " +
      "once reverted fills have exceeded [their budget](docs/specification/services/sponsor.md#budgets), so look for " +
      "`fast withdrawal reverted` warnings.",
    fix:
      "Send BNB to the sponsor, or raise `sponsor.maxFastWithdrawal`. If gas is the problem, raise " +
      "`sponsor.exitFee`. If the budget is spent, raise `sponsor.dailyGas`.",
  },
];
