/** Keeps a node ready to judge while work is expected: its warm-up, its loaded languages and its battery. */
import type { Sandbox } from "../../../sandbox/index.ts";
import type { Logger } from "./logging.ts";
import { type NodeMachine } from "../../../sessions/core/index.ts";
import type { Settings } from "../config/index.ts";
import { type WarmingNode, warmUp } from "./warm-up.ts";
import type { BatteryDuty, BatteryWatch } from "./battery-watch.ts";
import type { LanguageLoader } from "./language-loader.ts";
import { servesOthers, WorkForecast } from "./work-forecast.ts";
import type { ParticipantState } from "../../../sessions/index.ts";

const FORECAST_INTERVAL_MS = 5_000;

interface PreparedNode extends WarmingNode, Pick<NodeMachine, "status"> {
  readonly settings: Settings;
  readonly languages: LanguageLoader;
  readonly battery: BatteryWatch;
  readonly state: ParticipantState;
}

export class Preparation {
  readonly #node: PreparedNode;
  readonly #sandbox: () => Promise<Sandbox>;
  readonly #logger: Logger;
  readonly #forecast = new WorkForecast();
  #timer: NodeJS.Timeout | undefined;
  #warmUp: AbortController | undefined;

  constructor(node: PreparedNode, sandbox: () => Promise<Sandbox>, logger: Logger) {
    this.#node = node;
    this.#sandbox = sandbox;
    this.#logger = logger;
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
    this.#node.languages.expectWork(isExpected).catch(onFailed);
    const isContestant = status.role === "participant" && !servesOthers(status) && !this.isWarmingUp;
    const isHost = servesOthers(status) || this.#node.state.guests.pages.length > 0;
    let duty: BatteryDuty = "none";
    if (isExpected && isContestant) duty = "contestant";
    else if (isHost && (isExpected || status.phase === "running")) duty = "host";
    const { battery } = this.#node;
    // Whatever may keep the machine awake has to notice a critical charge.
    const mayKeepAwake = isExpected || (isHost && !status.final);
    if (mayKeepAwake || battery.warning !== undefined) battery.check(Date.now(), duty).catch(onFailed);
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
    this.#node.languages.stop();
  }
}
