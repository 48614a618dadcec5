import "./pay.css";
import { useLocation } from "preact-iso/router";
import { t } from "../../ui/language";
import { Tabs } from "../../ui/parts";
import { Failure } from "../../chain/useAction";

export const PayTabs = () => <Tabs label={t("Payments")} of={{ "/pay": t("Get paid"), "/pay/mining": t("Rewards") }} />;

export const useQueryText = (): string => new URL(useLocation().url, location.origin).search;

export const DamagedLink = () => <Failure problem={t("This payment link is invalid. Ask the shop for a new one.")} />;

export const WashNote = () => (
  <p class="note">
    {t(
      "Anyone can earn rewards by paying themselves. Such wash trades dilute your share of the day’s rewards. They are almost free for the operator and accounts that lock many tokens, who get commission back. Your rewards may be worth less than the commission.",
    )}
  </p>
);
