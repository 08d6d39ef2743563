import { write } from './words.js';

export const IS_APPLICATION = document.documentElement.dataset.source === 'application';

const PAGE_MS = 3_000;
const LOGGED_OUT = 'You are logged out. No server of this page answers, so reload it later.';
const TO_SEE = `Log in to see this ${IS_APPLICATION ? 'application' : 'cluster'}`;
const TO_STEER = IS_APPLICATION ? 'Log in to control this application' : 'Log in with the role admin to control this cluster';

/** As whom nodes are asked. It is kept in memory alone: a page that is loaded anew knows nothing, so that is how one logs out. */
class Login {
  #form = null;
  #button = null;
  #onChange = () => {};
  #check = null;
  #checking = null;
  #name = null;
  #authorization = null;
  #purpose = TO_STEER;
  #isWrong = false;
  #declined = false;
  #asking = null;

  /**
   * @param form asks a person
   * @param button logs in or out, and is there once a login is known to be possible
   * @param onChange called when somebody has logged in or out, or is to log in
   * @param check promises whether a server accepts a header; null if none says
   * @param otherPage gives the address of this page on another server that answers, if there is one
   */
  connect(form, button, onChange, check, otherPage = () => undefined) {
    this.#check = check;
    this.#form = form;
    this.#button = button;
    this.#onChange = onChange;
    button.addEventListener('click', () => (this.#name === null ? this.#ask() : this.#logOut(otherPage())));
  }

  /** Shows the button before any request was refused. */
  offer() {
    this.#button.hidden = false;
  }

  /** What a person has to do to see the cluster; null if nothing, as far as is known. */
  get missing() {
    return this.#name === null && this.#purpose === TO_SEE ? TO_SEE : null;
  }

  /** The header of a request; null if nobody is logged in. */
  get authorization() {
    return this.#authorization;
  }

  /**
   * A node refused a request for who asked. Gives whether it may be accepted now.
   *
   * @param authorization what the request had
   * @param isSteering whether a person waits for it, and is asked even if he did not want to be before
   */
  async refused(authorization, isSteering) {
    const isAcceptedElsewhere = authorization !== null && !IS_APPLICATION && (await this.#isAccepted(authorization));
    if (authorization !== this.#authorization) {
      return true; // Somebody has logged in meanwhile.
    }
    if (isAcceptedElsewhere) {
      return false;
    }
    this.#purpose = isSteering ? TO_STEER : TO_SEE;
    this.#isWrong = authorization !== null;
    this.#set(null, null);
    return isSteering || !this.#declined ? this.#ask() : false;
  }

  /** Asks the nodes once for all refusals that come together. */
  #isAccepted(authorization) {
    this.#checking ??= this.#check(authorization).finally(() => (this.#checking = null));
    return this.#checking;
  }

  /** Loads the page anew from a server that answers. Without one, the browser would show its own error. */
  async #logOut(otherPage) {
    this.#declined = true;
    this.#authorization = null;
    [...document.body.children].forEach((part) => part.toggleAttribute('hidden', true));
    const options = { cache: 'no-store', credentials: 'omit', redirect: 'manual', signal: AbortSignal.timeout(PAGE_MS) };
    if (await fetch(location.href, options).then(({ status }) => status < 500, () => false)) {
      location.reload();
    } else if (otherPage !== undefined) {
      location.replace(otherPage);
    } else {
      write(document.body.appendChild(document.createElement('p')), LOGGED_OUT);
    }
  }

  /** Asks a person, once at a time, and gives whether somebody has logged in. */
  #ask() {
    this.#asking ??= this.#askUntilAccepted().finally(() => (this.#asking = null));
    return this.#asking;
  }

  /** A server may ignore a wrong login where reading needs none, so each one is checked before it is shown. */
  async #askUntilAccepted() {
    for (;;) {
      const answer = await this.#form.ask(this.#purpose, this.#isWrong);
      this.#declined = answer === null;
      this.#isWrong = false;
      if (answer === null) {
        return false;
      }
      const { name, secret } = answer;
      const authorization = name ? `Basic ${base64(`${name}:${secret}`)}` : `Bearer ${secret}`;
      const isAccepted = await this.#check(authorization);
      this.#isWrong = isAccepted === false;
      if (!this.#isWrong) {
        this.#set(`${name || '(token)'}${isAccepted ? '' : ', not checked'}`, authorization);
        return true;
      }
    }
  }

  #set(name, authorization) {
    this.#name = name;
    this.#authorization = authorization;
    this.offer();
    write(this.#button, name === null ? 'Log in' : `Log out ${name}`);
    this.#onChange();
  }
}

const base64 = (text) => btoa(String.fromCharCode(...new TextEncoder().encode(text)));

export const login = new Login();
