/** Keeps a node ready to judge while work is expected: its warm-up, its loaded languages and its battery. */
import { currentTime, setInterval } from "../../../system/clock/index.ts";
import type { JudgeProfile, Sandbox } from "../../../sandbox/index.ts";
import type { Logger } from "./logging.ts";
import { type NodeMachine } from "../../../sessions/core/index.ts";
import type { Settings } from "../config/index.ts";
import { type WarmingNode, warmUp } from "./warm-up.ts";
import { type BatteryDuty, BatteryWatch } from "./battery-watch.ts";
import { LanguageLoader } from "./language-loader.ts";
import { servesOthers, WorkForecast } from "./work-forecast.ts";
import { mayJudgeAlone, mayJudgeSoon, type ParticipantState } from "../../../sessions/index.ts";
import type { ContestPacks } from "./contest-packs.ts";
import type { NodeNotice } from "./options.ts";

const FORECAST_INTERVAL_MS = 5_000;

interface PreparedNode extends WarmingNode, Pick<NodeMachine, "status"> {
  readonly settings: Settings;
  readonly profile: JudgeProfile;
  readonly state: ParticipantState;
  emit(notice: NodeNotice): void;
}

export class Preparation {
  readonly languages: LanguageLoader;
  readonly battery: BatteryWatch;
  readonly #node: PreparedNode;
  readonly #sandbox: () => Promise<Sandbox>;
  readonly #logger: Logger;
  readonly #forecast = new WorkForecast();
  #timer: NodeJS.Timeout | undefined;
  #warmUp: AbortController | undefined;

  constructor(node: PreparedNode, packs: ContestPacks, slots: number, logger: Logger) {
    this.#node = node;
    this.#sandbox = packs.sandbox;
    this.#logger = logger;
    // A shared evaluator loads its languages itself.
    const preloads = slots > 0 && node.profile.sandbox === "wasm" && node.settings.evaluator === "";
    this.languages = new LanguageLoader({
      sandbox: packs.sandbox,
      languages: () =>
        preloads && node.settings.warmUp !== "off"
          ? (node.manifest()?.languages ?? []).filter((each) => packs.isHere(each) && packs.canJudge(each))
          : [],
      readyIn: () => {
        if (mayJudgeSoon(node.state) || node.settings.warmUp === "on") return "memory";
        return node.status().phase === "waiting" ? "disk" : "nowhere";
      },
      needsPriority: () => node.settings.priority === "auto" && mayJudgeAlone(node.state),
      onFailed: (error) => logger.warn({ err: error }, "the languages could not be loaded ahead of time"),
    });
    this.battery = new BatteryWatch({
      node,
      lowPercent: node.settings.lowBattery,
      onChange: (isLow, text) => {
        logger.info({ isLow }, text);
        node.emit({ type: "battery-changed", isLow, text } as NodeNotice);
      },
    });
  }

  start(): void {
    this.#timer = setInterval(() => this.followForecast(), FORECAST_INTERVAL_MS).unref();
    this.followForecast();
  }

  followForecast(): void {
    const status = this.#node.status();
    // With `warm-up: on`, the machine is a dedicated judge.
    const isExpected = this.#forecast.isWorkExpected(status) || this.#node.settings.warmUp === "on";
    const onFailed = (error: unknown): void => this.#logger.warn({ err: error }, "the node could not adapt its work");
    this.languages.expectWork(isExpected).catch(onFailed);
    const isContestant = status.role === "participant" && !servesOthers(status) && !this.isWarmingUp;
    const isHost = servesOthers(status) || this.#node.state.guests.pages.length > 0;
    let duty: BatteryDuty = "none";
    if (isExpected && isContestant) duty = isHost ? "both" : "contestant";
    else if (isHost && (isExpected || status.phase === "waiting" || status.phase === "running")) duty = "host";
    const { battery } = this;
    // Whatever may keep the machine awake has to notice a critical charge.
    const mayKeepAwake = isExpected || (isHost && !status.final);
    if (mayKeepAwake || battery.warning !== undefined) battery.check(currentTime(), duty).catch(onFailed);
  }

  get isWarmingUp(): boolean {
    return this.#warmUp !== undefined;
  }

  async warmUp(): Promise<void> {
    this.#warmUp = new AbortController();
    const { signal } = this.#warmUp;
    try {
      await warmUp(this.#node, this.#sandbox, signal);
      this.#logger.info("the warm-up has finished");
    } catch (error) {
      if (!signal.aborted) this.#logger.warn({ err: error }, "the warm-up did not finish");
    }
    this.#warmUp = undefined;
  }

  stop(): void {
    this.#warmUp?.abort();
    clearInterval(this.#timer);
    this.languages.stop();
  }
}
