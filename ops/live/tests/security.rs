//! Connects with the stores in `stores/`, which Java and OpenSSL have written, and with a login.

use std::sync::Arc;

use rustls::pki_types::pem::PemObject;
use rustls::pki_types::{CertificateDer, PrivateKeyDer};
use rustls::server::WebPkiClientVerifier;
use rustls::{RootCertStore, ServerConfig};
use sim_live::ClientConfig;

use crate::proxy::{Listener, Proxy, one_broker};

const STORES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/stores");
const TRUST: &str = "security.protocol=SSL\nssl.truststore.location=@/ca.pem";

fn stored(name: &str) -> String {
    std::fs::read_to_string(format!("{STORES}/{name}")).unwrap()
}

fn listener(needs_certificate: bool) -> Listener {
    listener_with("broker.pem", needs_certificate)
}

fn listener_with(own: &str, needs_certificate: bool) -> Listener {
    let certificate = |name: &str| CertificateDer::from_pem_slice(stored(name).as_bytes()).unwrap();
    let mut roots = RootCertStore::empty();
    roots.add(certificate("ca.pem")).unwrap();
    #[allow(deprecated)]
    let provider = Arc::new(rustls::crypto::ring::default_provider());
    let verifier = if needs_certificate {
        WebPkiClientVerifier::builder_with_provider(roots.into(), Arc::clone(&provider))
            .build()
            .unwrap()
    } else {
        WebPkiClientVerifier::no_client_auth()
    };
    let key = PrivateKeyDer::from_pem_slice(stored(own).as_bytes()).unwrap();
    let config = ServerConfig::builder_with_provider(provider)
        .with_safe_default_protocol_versions()
        .unwrap()
        .with_client_cert_verifier(verifier);
    let tls = Some(Arc::new(config.with_single_cert(vec![certificate(own)], key).unwrap()));
    Listener {
        tls,
        ..Listener::default()
    }
}

/// Reads a cluster with these properties, in which `@` is the folder of the stores. An empty `refusal` expects success.
#[track_caller]
fn check(address: &str, properties: &str, refusal: &str) {
    let config = ClientConfig::parse(&properties.replace('@', &STORES.replace('\\', "/")));
    match config.and_then(|config| sim_live::read(address, &config)) {
        Ok(snapshot) => assert!(
            refusal.is_empty() && snapshot.gaps.is_empty(),
            "{properties}\n{:?}",
            snapshot.gaps
        ),
        Err(why) => {
            assert!(
                !refusal.is_empty() && why.message.contains(refusal),
                "{properties}\n{why}"
            );
            assert!(!format!("{why:?}").contains("secret"), "{why:?}");
        }
    }
}

#[test]
fn a_broker_is_trusted_only_through_the_trust_store_and_for_its_own_host() {
    let cluster = one_broker();
    let proxy = Proxy::start(&cluster, listener(false));
    let unchecked = "ssl.endpoint.identification.algorithm=";
    for (rest, refusal) in [
        ("location=@/ca.pem", ""),
        ("location=@/broker.pem", ""),
        (&format!("certificates={}", stored("ca.pem").replace('\n', " \\\n")), ""),
        ("location=@/trust.jks", ""),
        ("location=@/trust.jks\nssl.truststore.password=store-secret", ""),
        ("location=@/trust.p12\nssl.truststore.password=store-secret", ""),
        (
            "location=@/trust.jks\nssl.truststore.password=other-secret",
            "the password is wrong",
        ),
        (
            "location=@/trust.p12\nssl.truststore.password=other-secret",
            "the password is wrong",
        ),
        ("location=@/other-ca.pem", "does not have the issuer"),
        (
            &format!("location=@/other-ca.pem\n{unchecked}"),
            "does not have the issuer",
        ),
        ("location=@/make", "neither PEM, PKCS12 nor JKS"),
        ("location=@/absent", "cannot read the file of ssl.truststore.location"),
    ] {
        check(
            &proxy.address(),
            &format!("security.protocol=ssl\nssl.truststore.{rest}"),
            refusal,
        );
    }
    let other_host = format!("127.0.0.1:{}", proxy.port);
    check(&other_host, TRUST, "is for another host");
    check(&other_host, &format!("{TRUST}\n{unchecked}"), "");
    check(&other_host, "", "the listener expects TLS");
}

#[test]
fn a_broker_with_the_certificate_of_an_authority_gets_a_sentence_and_a_way() {
    let cluster = one_broker();
    let proxy = Proxy::start(&cluster, listener_with("broker-authority.pem", false));
    check(&proxy.address(), TRUST, "has CA:TRUE");
    check(&proxy.address(), &TRUST.replace("ca.pem", "broker-authority.pem"), "");
}

#[test]
fn a_client_shows_its_certificate_from_each_kind_of_store() {
    let cluster = one_broker();
    let proxy = Proxy::start(&cluster, listener(true));
    let one_line = stored("client.pem").replace('\n', " ");
    let (key, chain) = one_line.split_at(one_line.find("-----BEGIN CERTIFICATE").unwrap());
    for (rest, refusal) in [
        ("location=@/client.jks\nssl.key.password=key-secret", ""),
        ("location=@/client.pem\nssl.key.password=key-secret", ""),
        ("location=@/client.p12", ""),
        ("location=@/client-java-8.p12", ""),
        (
            &format!("key={key}\nssl.keystore.certificate.chain={chain}\nssl.key.password=key-secret"),
            "",
        ),
        (
            &format!("key={key}\nssl.key.password=key-secret"),
            "it has no certificate",
        ),
        ("location=@/client.jks", "the password is wrong"),
        ("location=@/client.pem", "the password is wrong"),
        ("location=@/trust.jks", "needs a client certificate"),
    ] {
        check(
            &proxy.address(),
            &format!("{TRUST}\nssl.keystore.password=store-secret\nssl.keystore.{rest}"),
            refusal,
        );
    }
}

#[test]
fn a_login_succeeds_or_fails_without_showing_the_password() {
    let cluster = one_broker();
    let proxy = Proxy::start(
        &cluster,
        Listener {
            login: Some("\0alice\0a secret"),
            ..listener(false)
        },
    );
    let user = "sasl.jaas.config=a.Module required \\\n  username=\"alice\"";
    for (mechanism, rest, refusal) in [
        ("PLAIN", "password=\"a secret\";", ""),
        (
            "PLAIN",
            "password=\"wrong secret\";",
            "refuses the user or the password",
        ),
        ("PLAIN", "password=\"a secret", "sasl.jaas.config cannot be parsed"),
        ("PLAIN", ";", "has no password"),
        (
            "PLAIN",
            "password=\"${file:secret}\";\nconfig.providers=file",
            "config.providers",
        ),
        (
            "SCRAM-SHA-512",
            "password=\"a secret\";",
            "offers PLAIN, and not SCRAM-SHA-512",
        ),
        ("OAUTHBEARER", ";", "OAUTHBEARER is not supported"),
        ("", ";", "GSSAPI is not supported"),
    ] {
        let properties = format!("{TRUST}\nsecurity.protocol=SASL_SSL\nsasl.mechanism={mechanism}\n{user} {rest}");
        check(&proxy.address(), &properties, refusal);
    }
}
