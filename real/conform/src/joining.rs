//! The settings of a consumer in a recording.

use sim_cluster::applications::ConsumerSettings;
use sim_tools::command::client::ClientCommand;

/// Returns the name and the settings of a consumer that joins a group. `None` if one of its properties has a wrong value.
pub(crate) fn joining(action: &ClientCommand) -> Option<(&str, ConsumerSettings)> {
    let ClientCommand::Join { name, properties, .. } = action else {
        return None;
    };
    let mut settings = ConsumerSettings::new(name, "", "");
    settings.set_all(properties).ok()?;
    Some((name, settings))
}
