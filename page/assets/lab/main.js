// Opens the lab of a page that has no cluster.
import { openLab } from "../../../page/assets/shared/lab.js";

const { lang, lab } = JSON.parse(document.getElementById("data").textContent);
openLab(lab, lang);
