// Texts of the page in English and Korean.

const ENGLISH = {
  "step-of": "Step {0} of {1}",
  start: "Before the first step",
  step: "step {0}",
  "steps-hidden": "{0} more steps",
  violated: "VIOLATED",
  "not-violated": "no violation",
  lost: "LOST",
  "acked-lost": "{0} was acknowledged in step {1}, and is lost in step {2}.",
  "committed-lost": "{0} was committed in step {1}, and is lost in step {2}.",
  scenario: "scenario",
  rules: "rules",
  classes: "the classes of Kafka {0}, not the model",
  seed: "seed",
  changes: "Changed values",
  "no-changes": "No value changed.",
  causes: "Causes",
  messages: "Messages",
  sent: "sent",
  received: "received",
  missed: "lost",
  "in-flight": "in flight",
  instead: "If this step had been different",
  "other-rules": "The same steps under other rules",
  open: "show",
  close: "back to the trace",
  "in-branch": "Not the trace, but this change to it: {0}",
  "branch-cut": "The last {0} steps are left out.",
  outcome: "outcome",
  "branch-holds": "no violation",
  "branch-same": "the same violation",
  "branch-other": "another violation: {0}",
  "branch-never-promised": "the record is never promised",
  "branch-unsettled": "inconclusive",
  critical: "Without this fault, or with a later one, there is no violation",
  story: "Why",
  recorded: "This build does not repeat this step. Its state is unknown.",
  differs: "This build repeats only a part of the trace",
  counterfactuals: "The trace is too long to compute its outcome without each step.",
  "branch-steps": "The steps of some changes are left out, because the page would be too large.",
  views: "The metadata of each broker is left out, because the cluster is large.",
  "over-time": "The run over time, in periods of {0}",
  "time-faults": "faults and restarts",
  "time-leader": "{0}: leader",
  "time-isr": "{0}: smallest ISR",
  "time-acknowledged": "acknowledged records",
  "time-latency": "longest latency in ms",
  "up-to": "{0} (up to {1})",
  "early-pictures": "The trace is long, so only its last steps have pictures.",
  describe: "Topics",
  logs: "Logs",
  view: "Metadata of each broker",
  quorum: "Quorum",
  "same-view": "the same as the controller",
  controller: "controller",
  broker: "broker",
  log: "log",
  empty: "empty",
  trace: "Trace",
  beside: "Beside it",
  alone: "no other trace",
  only: "Show",
  everything: "all steps",
  quiet: "Hide steps that change nothing",
  leader: "leader",
  "keys-help": "Keys: arrows, Home, End: steps · P: play · T: next table · L: language",
  "previous-step": "Back",
  play: "Play",
  hold: "Pause",
  "next-step": "Next →",
  steps: "Steps",
  "to-violation": "To the violation",
  behind: "not in sync",
};

const KOREAN = {
  "step-of": "전체 {1}단계 중 {0}번째",
  start: "첫 단계 이전",
  step: "{0}단계",
  "steps-hidden": "숨긴 단계 {0}개",
  violated: "위반",
  "not-violated": "위반 없음",
  lost: "유실",
  "acked-lost": "{0}: {1}단계에서 확인 응답(ack)을 받았지만 {2}단계에서 유실되었습니다.",
  "committed-lost": "{0}: {1}단계에서 커밋되었지만 {2}단계에서 유실되었습니다.",
  scenario: "시나리오",
  rules: "규칙",
  classes: "모델이 아닌 Kafka {0}의 실제 클래스",
  seed: "시드",
  changes: "바뀐 값",
  "no-changes": "바뀐 값이 없습니다.",
  causes: "원인",
  messages: "메시지",
  sent: "보냄",
  received: "받음",
  missed: "유실",
  "in-flight": "전송 중",
  instead: "이 단계가 달랐다면",
  "other-rules": "같은 단계를 다른 규칙으로 실행하면",
  open: "보기",
  close: "원래 트레이스로",
  "in-branch": "원래 트레이스가 아니라 다음과 같이 바꾼 결과입니다: {0}",
  "branch-cut": "마지막 {0}단계는 생략했습니다.",
  outcome: "결과",
  "branch-holds": "위반 없음",
  "branch-same": "같은 위반",
  "branch-other": "다른 위반: {0}",
  "branch-never-promised": "레코드가 커밋되지 않음",
  "branch-unsettled": "판정 불가",
  critical: "이 장애가 없거나 더 늦게 일어나면 위반이 생기지 않습니다",
  story: "이유",
  recorded: "이 빌드는 이 단계를 재현하지 못합니다. 상태를 알 수 없습니다.",
  differs: "이 빌드는 트레이스의 일부만 재현합니다",
  counterfactuals: "트레이스가 길어서 단계별 가정의 결과를 계산하지 않았습니다.",
  "branch-steps": "페이지가 너무 커지므로 일부 가정의 단계는 생략했습니다.",
  views: "클러스터가 커서 브로커별 메타데이터는 생략했습니다.",
  "over-time": "시간에 따른 실행 ({0} 단위)",
  "time-faults": "장애와 재시작",
  "time-leader": "{0}: 리더",
  "time-isr": "{0}: 최소 ISR 크기",
  "time-acknowledged": "확인 응답을 받은 레코드",
  "time-latency": "최대 지연 시간(ms)",
  "up-to": "{0} (최대 {1})",
  "early-pictures": "트레이스가 길어 마지막 단계들만 그림이 있습니다.",
  describe: "토픽",
  logs: "로그",
  view: "브로커별 메타데이터",
  quorum: "쿼럼",
  "same-view": "컨트롤러와 같음",
  controller: "컨트롤러",
  broker: "브로커",
  log: "로그",
  empty: "비어 있음",
  trace: "트레이스",
  beside: "나란히 보기",
  alone: "다른 트레이스 없음",
  only: "표시",
  everything: "모든 단계",
  quiet: "아무것도 바꾸지 않는 단계 숨기기",
  leader: "리더",
  "keys-help": "키: 화살표, Home, End: 단계 이동 · P: 재생 · T: 다음 표 · L: 언어",
  "previous-step": "이전",
  play: "재생",
  hold: "멈춤",
  "next-step": "다음 →",
  steps: "단계",
  "to-violation": "위반 단계로",
  behind: "동기화 안 됨",
};

/** Korean sentences for the actions of steps. */
const KOREAN_EVENTS = {
  deliver: "{0} → {1}: {2}",
  disconnected: "{1}: {0} 연결 끊김 감지",
  session: "{0}: {1}의 세션 만료",
  balance: "{0}: 선호 리더 점검",
  heartbeat: "{0}: 하트비트",
  lag: "{0}: ISR의 지연 점검",
  election: "{0}: 선거 타임아웃",
  halt: "{0}: 프로세스 종료",
  write: "{0}: 기록",
  retry: "{0}: 재시도",
  timeout: "{0}: 타임아웃",
  produce: "{0}: 다음 배치 전송",
  command: "{0}: {1}",
  start: "{0} 시작",
  stop: "{0} 정상 종료",
  kill: "{0} 강제 종료",
  power: "{0} 정전",
  "power-all": "모든 브로커 정전",
  wipe: "{0} 디스크 초기화",
  pause: "{0} 일시 정지",
  resume: "{0} 재개",
  stall: "{0} 디스크 멈춤",
  unstall: "{0} 디스크 재개",
  disk: "{0} 디스크 장애",
  merge: "{0} 로그 정리",
  cut: "{0}, {1} 사이의 네트워크 단절",
  heal: "{0}, {1} 사이의 네트워크 복구",
  reset: "{0}, {1} 사이의 연결 재설정",
  snapshot: "{0} 스냅샷 생성",
};

const LANGUAGES = { en: ENGLISH, ko: KOREAN };
let language = "en";

/** Returns the current language: `en` or `ko`. */
export function spoken() {
  return language;
}

/** Selects a language. English replaces an unknown one. */
export function speak(name) {
  language = name === "ko" ? "ko" : "en";
}

function inserted(text, values) {
  return text.replace(/\{(\d)\}/g, (_, at) => values[at] ?? "");
}

/** Returns the text with this key, with the values in its places. */
export function word(key, ...values) {
  return inserted(LANGUAGES[language][key], values);
}

/** Returns a text of a scenario in the current language, or else in English. */
export function told(text) {
  return text?.[language] ?? text?.en;
}

/** Returns the name of a node. */
export function nodeName(name) {
  if (language === "en") return name;
  return name.replace(/^broker (?=\d+$)/, "브로커 ").replace(/^controller(?=$| \d+$)/, "컨트롤러");
}

/** Returns the sentence of a step. */
export function sentence(step) {
  const [name, ...subjects] = step.event;
  const korean = language === "ko" && KOREAN_EVENTS[name];
  return korean ? inserted(korean, subjects.map(nodeName)) : step.text;
}
