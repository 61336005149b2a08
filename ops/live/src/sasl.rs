//! Logs in with PLAIN (RFC 4616) or SCRAM (RFC 5802).

use std::num::NonZeroU32;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use kafka_protocol::ResponseError;
use kafka_protocol::messages::{SaslAuthenticateRequest, SaslHandshakeRequest};
use kafka_protocol::protocol::StrBytes;
use ring::rand::{SecureRandom, SystemRandom};
use ring::{digest, hmac, pbkdf2};

use crate::connection::Connection;
use crate::error::{Failure, printable};

/// Kafka stores passwords with 4,096 to 16,384 iterations. Fewer would weaken the proof, and many more would take long.
const ITERATIONS: std::ops::RangeInclusive<u32> = 4_096..=1_000_000;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Mechanism {
    Plain,
    ScramSha256,
    ScramSha512,
}

impl Mechanism {
    pub(crate) const ALL: [Self; 3] = [Self::Plain, Self::ScramSha256, Self::ScramSha512];

    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::Plain => "PLAIN",
            Self::ScramSha256 => "SCRAM-SHA-256",
            Self::ScramSha512 => "SCRAM-SHA-512",
        }
    }
}

#[derive(Clone)]
pub(crate) struct Login {
    pub(crate) mechanism: Mechanism,
    pub(crate) user: String,
    pub(crate) password: String,
    /// Whether user and password are those of a delegation token.
    pub(crate) is_token: bool,
}

impl Login {
    pub(crate) fn perform(&self, connection: &mut Connection) -> Result<(), Failure> {
        let name = self.mechanism.name();
        let request = SaslHandshakeRequest::default().with_mechanism(StrBytes::from_static_str(name));
        let response = connection.send(&request).map_err(|why| match why {
            Failure::NotOffered(_) => refusal("the listener does not use SASL"),
            other => other,
        })?;
        match ResponseError::try_from_code(response.error_code) {
            Some(ResponseError::IllegalSaslState) => return Err(refusal("the listener does not use SASL")),
            Some(ResponseError::UnsupportedSaslMechanism) => {
                let offered: Vec<String> = response.mechanisms.iter().map(|one| printable(one)).collect();
                return Err(refusal(&format!(
                    "the listener offers {}, and not {name}",
                    offered.join(", ")
                )));
            }
            Some(_) | None => Failure::check(response.error_code)?,
        }
        let mut step = |message: String| step(connection, message);
        let hash = match self.mechanism {
            Mechanism::Plain => return step(format!("\0{}\0{}", self.user, self.password)).map(drop),
            Mechanism::ScramSha256 => (hmac::HMAC_SHA256, pbkdf2::PBKDF2_HMAC_SHA256),
            Mechanism::ScramSha512 => (hmac::HMAC_SHA512, pbkdf2::PBKDF2_HMAC_SHA512),
        };
        let mut nonce = [0; 24];
        let drawn = SystemRandom::new().fill(&mut nonce);
        drawn.map_err(|_| refusal("the system has no random numbers"))?;
        self.scram(hash, &STANDARD.encode(nonce), step)
    }

    /// Proves the password without sending it, and checks that the broker has it, too.
    fn scram(
        &self,
        (mac, stretch): (hmac::Algorithm, pbkdf2::Algorithm),
        nonce: &str,
        mut step: impl FnMut(String) -> Result<String, Failure>,
    ) -> Result<(), Failure> {
        let user = self.user.replace('=', "=3D").replace(',', "=2C");
        let extension = if self.is_token { ",tokenauth=true" } else { "" };
        let first = format!("n={user},r={nonce}{extension}");
        let challenge = step(format!("n,,{first}"))?;
        let (both_nonces, salt, iterations) = parse_challenge(&challenge, nonce)
            .ok_or_else(|| refusal("the broker's challenge breaks the rules of SCRAM"))?;
        let mut salted = vec![0; mac.digest_algorithm().output_len()];
        // Kafka does not normalise the password with SASLprep.
        pbkdf2::derive(stretch, iterations, &salt, self.password.as_bytes(), &mut salted);
        let sign = |key: &[u8], text: &str| hmac::sign(&hmac::Key::new(mac, key), text.as_bytes());
        // `biws` is `n,,` in Base64: no channel binding.
        let last = format!("c=biws,r={both_nonces}");
        let dialogue = format!("{first},{challenge},{last}");
        let client_key = sign(&salted, "Client Key");
        let stored_key = digest::digest(mac.digest_algorithm(), client_key.as_ref());
        let signature = sign(stored_key.as_ref(), &dialogue);
        let pairs = client_key.as_ref().iter().zip(signature.as_ref());
        let proof: Vec<u8> = pairs.map(|(key, mask)| key ^ mask).collect();
        let outcome = step(format!("{last},p={}", STANDARD.encode(proof)))?;
        let server_key = hmac::Key::new(mac, sign(&salted, "Server Key").as_ref());
        let claimed = attribute(&outcome, "v=").and_then(|text| STANDARD.decode(text).ok());
        hmac::verify(&server_key, dialogue.as_bytes(), &claimed.unwrap_or_default())
            .map_err(|_| refusal("the broker has not proved that it has the password"))
    }
}

/// Sends one message of the login. The broker's own error text is left out, because it may repeat that message.
fn step(connection: &mut Connection, message: String) -> Result<String, Failure> {
    let response = connection.send(&SaslAuthenticateRequest::default().with_auth_bytes(message.into()))?;
    if response.error_code == ResponseError::SaslAuthenticationFailed.code() {
        return Err(refusal("the broker refuses the user or the password"));
    }
    Failure::check(response.error_code)?;
    String::from_utf8(response.auth_bytes.to_vec()).map_err(|_| Failure::Malformed)
}

fn parse_challenge<'c>(challenge: &'c str, nonce: &str) -> Option<(&'c str, Vec<u8>, NonZeroU32)> {
    let both_nonces = attribute(challenge, "r=").filter(|both| both.starts_with(nonce))?;
    let salt = STANDARD.decode(attribute(challenge, "s=")?).ok()?;
    let iterations = attribute(challenge, "i=")?
        .parse()
        .ok()
        .filter(|count| ITERATIONS.contains(count))?;
    Some((both_nonces, salt, NonZeroU32::new(iterations)?))
}

fn attribute<'m>(message: &'m str, start: &str) -> Option<&'m str> {
    message.split(',').find_map(|part| part.strip_prefix(start))
}

fn refusal(why: &str) -> Failure {
    Failure::Login(why.to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    const NONCES: &str = "r=rOprNGfwEbeRWgbNEkqO%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0";
    const SALT: &str = "s=W22ZaJ0SNY7soEsUEjb6gQ==";
    const VERIFIER: &str = "v=6rriTRBi23WpRR/wtup+mMhUZUn/dB5nLTJRsjl95G4=";

    /// Returns the result of a login against these responses, and the messages of the client.
    fn log_in(challenge: &str, outcome: &str) -> (Result<(), Failure>, Vec<String>) {
        let login = Login {
            mechanism: Mechanism::ScramSha256,
            user: "user".to_owned(),
            password: "pencil".to_owned(),
            is_token: false,
        };
        let mut sent = Vec::new();
        let hash = (hmac::HMAC_SHA256, pbkdf2::PBKDF2_HMAC_SHA256);
        let result = login.scram(hash, "rOprNGfwEbeRWgbNEkqO", |message| {
            sent.push(message);
            Ok([challenge, outcome][sent.len() - 1].to_owned())
        });
        (result, sent)
    }

    #[test]
    fn scram_sends_the_messages_of_rfc_7677() {
        let (result, sent) = log_in(&format!("{NONCES},{SALT},i=4096"), VERIFIER);
        let proof = format!("c=biws,{NONCES},p=dHzbZapWIk4jUhN+Ute9ytag9zjfMHgsqmmiz7AndVQ=");
        assert_eq!(sent, ["n,,n=user,r=rOprNGfwEbeRWgbNEkqO", &proof]);
        assert_eq!(result, Ok(()));
    }

    #[test]
    fn scram_refuses_a_broker_without_the_password_and_a_weak_challenge() {
        assert!(log_in(&format!("{NONCES},{SALT},i=4096"), "v=AAAA").0.is_err());
        for challenge in [format!("{NONCES},{SALT},i=1"), format!("r=other,{SALT},i=4096")] {
            let (result, sent) = log_in(&challenge, VERIFIER);
            assert!(result.is_err() && sent.len() == 1, "{challenge}");
        }
    }
}
